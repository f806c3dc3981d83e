#pragma once

#include "actors/presence/online_users.hpp"
#include "actors/presence/presence_state.hpp"
#include "actors/session/light_senders.hpp"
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

namespace jindou::actors {

struct presence_options {
  std::shared_ptr<const session_table> sessions;
  peer::sender send;
  metrics_ptr stats;
  /// See `user_services`.
  std::function<std::int64_t()> now_ms, steady_ms;
  /// Shared with the gateway.
  std::shared_ptr<light_senders> senders = std::make_shared<light_senders>();
};

/// `presence_state` between the users of this node and its links. Any thread:
/// look-ups need a lock anyway, so a log-in costs no message to an actor.
class presence_service : public remote_sessions {
public:
  static constexpr std::chrono::milliseconds tick_interval{100};

  /// A node that hangs holds up a CONNACK for no longer.
  static constexpr std::chrono::milliseconds confirm_time{500};

  explicit presence_service(presence_options options);

  /// Takes a session that is in the table. Answers when every linked node knows
  /// it, so that the next log-in anywhere is the later one.
  void log_in(const session& x, reply_ptr<void> known);
  void log_out(const session& x);

  void append_devices(std::string_view uid,
                      std::vector<online_device>& out) const override;
  std::vector<online_session> page(const online_session& after,
                                   std::size_t limit) const override;
  void kick(kick_request x, reply_ptr<void> done) override;

  /// From the hub.
  void on_link(const peer::link_state& x);
  void on_batch(const peer::batch& x);

  /// Once in `tick_interval`.
  void on_tick();

  /// Lets go of the hub, and of all who wait.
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
  /// Of the links that are up.
  std::map<node_id, std::uint64_t> epochs_;
  std::deque<waiter> waiters_;
  std::int64_t sender_told_ms_ = light_senders::never;
};

} // namespace jindou::actors
