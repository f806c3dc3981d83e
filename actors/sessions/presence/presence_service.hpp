#pragma once

#include "actors/sessions/light_senders.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "actors/sessions/presence/presence_state.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/peers/peer.hpp"
#include "messages/pools/session.hpp"

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <vector>

namespace jindou::actors {

struct presence_options {
  std::shared_ptr<const session_table> sessions;
  peer::sender send;
  metrics_ptr stats;
  /// The wall clock and the steady clock, in milliseconds, as in
  /// `user_services`.
  std::function<std::int64_t()> now_ms, steady_ms;
  /// Records when a client with a low message rate last sent a message. The
  /// gateway shares this object and uses it to slow down high-rate senders.
  std::shared_ptr<light_senders> senders = std::make_shared<light_senders>();
};

/// The callbacks that learn the changes of sessions on other nodes, in order.
/// They run under the lock of `presence_service` and must not block.
struct presence_watcher {
  std::function<void(node_id, const presence_update&)> on_update;
  std::function<void(node_id)> on_link_down;
};

/// Lets the nodes of a cluster share which users are online. It connects the
/// logic in `presence_state` to the local user actors and to the network.
/// Thread-safe. It is not an actor, because lookups need a lock anyway, and
/// this way a login needs no extra actor message.
class presence_service : public remote_sessions {
public:
  static constexpr std::chrono::milliseconds tick_interval{100};

  /// The longest time for which an unresponsive peer can delay a CONNACK.
  static constexpr std::chrono::milliseconds confirm_time{500};

  explicit presence_service(presence_options options);

  /// Adds a watcher. Call it before the first link is up.
  void watch(presence_watcher x);

  /// Announces a new session to the other nodes. The session must already be in
  /// the session table. Completes `known` when every connected node has
  /// confirmed the session, or after `confirm_time`. After the confirmation,
  /// every node treats any new login as later than this one.
  void log_in(const session& x, reply_ptr<void> known);
  void log_out(const session& x);

  void append_devices(std::string_view uid,
                      std::vector<online_device>& out) const override;
  void append_sessions(std::string_view uid,
                       std::vector<online_session>& out) const override;
  std::vector<online_session> page(const online_session& after,
                                   std::size_t limit) const override;
  void kick(kick_request x, reply_ptr<void> done) override;

  /// The cluster's network layer calls `on_link` when a link to another node
  /// changes, and `on_batch` when records from another node arrive.
  void on_link(const peer::link_state& x);
  void on_batch(const peer::batch& x);

  /// Does the periodic work: frees outdated sessions of other nodes, handles
  /// timeouts, and notifies the peers if a low-rate sender is active here. Call
  /// it every `tick_interval`.
  void on_tick();

  /// Disconnects from the peer transport and completes all waiting logins and
  /// kicks.
  void stop();

private:
  using guard_type = std::unique_lock<std::mutex>;

  struct waiter {
    std::uint64_t change = 0;
    std::int64_t until_ms = 0;
    reply_ptr<void> answer;
  };

  void on_update(node_id from, byte_span body, guard_type& guard);
  void wait_for(std::uint64_t change, reply_ptr<void> answer);
  void send(node_id to, presence_kind kind, byte_vector body = {});
  void flush(guard_type guard);

  presence_options options_;
  mutable std::mutex mx_;
  presence_state state_;
  std::vector<presence_watcher> watchers_;
  /// For each connected node, the number (epoch) that identifies the current
  /// link. Each new link gets a new number, so data from an earlier link can be
  /// ignored.
  std::map<node_id, std::uint64_t> epochs_;
  /// The nodes whose last link had the program of the last release.
  std::set<node_id> old_peers_;
  std::deque<waiter> waiters_;
  std::int64_t sender_reported_ms_ = light_senders::never;
};

} // namespace jindou::actors
