#pragma once

#include "cluster/host_options.hpp"
#include "cluster/member/cluster_time.hpp"
#include "cluster/member/peer_codec.hpp"
#include "cluster/member/reads/read_lease.hpp"
#include "messages/raft/write_deadline.hpp"

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

namespace jindou::cluster {

/// Tracks the heartbeats exchanged with one peer. It decides when the next
/// heartbeat is due, and knows the send time of the last heartbeat that the
/// peer has confirmed by echoing its number.
class heartbeat_exchange {
public:
  /// Resets the state that belongs to the previous connection.
  void restart();

  void tick();

  /// Makes the next `host::flush` send a heartbeat to the peer.
  void schedule() {
    due_ = true;
  }

  /// Schedules an urgent heartbeat, to which the peer replies immediately. The
  /// heartbeat is delayed while an earlier urgent one has no reply, so any
  /// number of calls costs only one heartbeat per round trip.
  void ask() {
    asks_ = true;
  }

  /// Schedules an urgent heartbeat that also asks the peer to report when it
  /// has applied as much as this node (see `heartbeat::report`).
  void ask_for_report() {
    asks_ = asks_report_ = true;
  }

  bool due() const {
    return due_ || (asks_ && asked_ <= echoed_);
  }

  /// Prepares the outgoing heartbeat `x` by filling in its fields `echo`,
  /// `urgent` and `report`. Remembers the send time `now` until the peer
  /// confirms the heartbeat.
  void send(heartbeat& x, std::int64_t now);

  /// Records a heartbeat from the peer, which also confirms one of this node's
  /// heartbeats by repeating its number. Returns false if that number was never
  /// sent, or is lower than the one confirmed before.
  bool take(const heartbeat& x);

  /// Records `now` as the arrival time of the heartbeat received since the last
  /// call, if there is one.
  void date(moment now);

  /// Returns the number of the last heartbeat that the peer has confirmed.
  std::uint64_t echoed() const {
    return echoed_;
  }

  /// Returns the send time of the last heartbeat that the peer has confirmed.
  /// The heartbeat may have left the node later, but not earlier.
  std::int64_t echoed_at() const {
    return echoed_at_;
  }

  /// Returns the arrival time of the peer's last heartbeat. The heartbeat may
  /// have arrived earlier, but not later.
  std::int64_t heard_at() const {
    return heard_at_;
  }

  /// Returns for how long the oldest unconfirmed heartbeat has waited at `now`.
  std::int64_t delay(std::int64_t now) const {
    return unanswered_.empty() ? 0 : now - unanswered_.front().second;
  }

  /// Converts a write deadline of this node for the peer.
  /// Shape: the peer's last heartbeat has been dated.
  forwarded_deadline forward(write_deadline deadline) const;

  /// True if a deadline that the peer has forwarded can have passed at `now`.
  bool has_passed(forwarded_deadline deadline, std::int64_t now) const;

  /// True if the peer has confirmed a new heartbeat within the last half
  /// second.
  bool alive() const {
    return alive_ticks_ > 0;
  }

  /// Returns what the peer's wall clock shows at the monotonic time `now`, if
  /// it is known. A jump of the local wall clock does not affect the result.
  std::optional<peer_clock> clock(std::int64_t now) const;

  /// Returns the shortest round-trip time of the urgent heartbeats in the last
  /// 10 s in which the peer responded. One is sent at least every 2 s.
  /// Units: ms.
  std::optional<std::int64_t> round_trip() const;

private:
  void note_round_trip(std::int64_t ms);

  std::deque<std::pair<std::uint64_t, std::int64_t>> unanswered_;
  // The numbers and send times of some recent heartbeats, oldest first.
  std::deque<std::pair<std::uint64_t, std::int64_t>> milestones_;
  std::uint64_t sent_ = 0, asked_ = 0, echoed_ = 0, heard_ = 0;
  std::uint64_t heard_wall_ = 0;
  std::int64_t echoed_at_ = long_ago, heard_at_ = long_ago;
  // The peer's wall clock at the monotonic time 0. It outlasts the connection.
  std::optional<peer_clock> clock_;
  // The number and send time of the urgent heartbeat that is being timed.
  std::optional<std::pair<std::uint64_t, std::int64_t>> probe_;
  // The shortest round-trip time of each recent probe interval, oldest first.
  std::deque<std::int64_t> round_trips_;
  unsigned alive_ticks_ = 0, probe_ticks_ = 0;
  bool new_interval_ = true;
  bool due_ = false, asks_ = false, asks_report_ = false, undated_ = false;
};

} // namespace jindou::cluster
