#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/basics/recording/traces.hpp"
#include "actors/pools/pusher/presence.hpp"
#include "actors/pools/pusher/recent_revisions.hpp"
#include "actors/pools/pusher/recv_writer.hpp"
#include "actors/pools/pusher/round_writer.hpp"
#include "actors/pools/resident.hpp"
#include "actors/pools/timed_event.hpp"
#include "messages/actors.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/metrics.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <vector>

namespace jindou::actors {

/// What all pushers of a node share.
struct pusher_options {
  std::shared_ptr<session_table> sessions;
  metrics_ptr stats;
  /// The steady clock by which users push again.
  std::function<std::int64_t()> steady_ms;
  /// Keeps what cannot be pushed to a session.
  std::function<void(quarantine_row)> quarantine = [](const auto&) {};
  /// Remembers what became of messages.
  traces_ptr traces = no_traces();
  /// The edits and deletions that a waiting push may have missed.
  std::shared_ptr<recent_revisions> revisions
    = std::make_shared<recent_revisions>();
  /// Only the pushers know how many receivers are online. So they charge the
  /// sender of a large message, and its user actor rejects the next ones.
  std::shared_ptr<rate_table> delivered_bytes
    = std::make_shared<rate_table>(limits::rated_addresses_max);
};

class pusher_state;
using pusher_pointer = resident_pointer<pusher_actor, pusher_state>;

/// Memory of one PUSHER: what it needs to encode without allocating.
class pusher_state {
public:
  /// Gives this actor its name in logs and in the shell.
  static constexpr const char* name = "jindou.pusher";

  void start(pusher_pointer self, pusher_options options);
  void on_push(const push_delivery_ptr& x);
  void on_slice();
  std::string on_status() const;

private:
  struct totals {
    std::uint64_t delivered = 0;
    std::uint64_t dropped = 0;
    std::uint64_t failed = 0;
  };

  /// The sessions whose I/O threads must be woken.
  struct wake_list {
    void add(session_ptr who);
    void wake(void (io_port::*how)(std::vector<session_ptr>));

    std::vector<std::pair<io_port*, std::vector<session_ptr>>> by_thread;
  };

  /// A round for watchers that this pusher has begun.
  struct open_round {
    push_delivery_ptr from;
    round_writer writer;
    std::int64_t began_ns = 0;
    std::size_t reached = 0;
    totals sum = {};
    wake_list dirty = {};
  };

  void advance(open_round x);
  void finish(open_round& x);
  void count(const totals& sum) const;
  void push_later_in_pieces(const push_batch& all);
  void try_push(const push_batch& x, const session_ptr& to,
                const session_identity& who, totals& sum);
  void set_aside(const push_batch& x, const session_identity& who,
                 std::string_view why, totals& sum);
  void push_to(const recv_block& block, session_ptr to, totals& sum);
  void charge_senders(const push_content& x, std::size_t receivers) const;

  pusher_pointer self_ = nullptr;
  pusher_options options_;
  recv_writer writer_;
  std::int64_t now_ms_ = 0;
  presence presence_;
  std::vector<traces::push_to> pushed_to_;
  wake_list dirty_;
  /// The mailbox has one `atom::slice` for each of these.
  std::deque<open_round> rounds_;
  timed_event online_;
  timed_event batch_;
  timed_event offline_;
  timed_event ack_;
};

/// Creates the behavior of one PUSHER.
pusher_actor::behavior_type pusher(pusher_pointer self, pusher_options options);

} // namespace jindou::actors
