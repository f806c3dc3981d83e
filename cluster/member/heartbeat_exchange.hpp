#pragma once

#include "cluster/host_options.hpp"
#include "cluster/member/peer_codec.hpp"
#include "cluster/member/read_lease.hpp"

#include <cstdint>
#include <deque>
#include <utility>

namespace jindou::cluster {

/// The beats on the links to one peer: when the next is due, and when the one
/// left that the peer has answered last.
class heartbeat_exchange {
public:
  /// Forgets the link that was.
  void restart();

  void tick();

  /// Has a beat leave in this turn.
  void tell() {
    due_ = true;
  }

  /// Has a beat leave that is answered at once. One such is under way at a
  /// time, so that any number of barriers cost one beat per round trip.
  void ask() {
    asks_ = true;
  }

  /// The same with `heartbeat::report`.
  void ask_for_report() {
    asks_ = asks_report_ = true;
  }

  bool due() const {
    return due_ || (asks_ && asked_ <= echoed_);
  }

  /// Notes that `x` leaves, and fills in its echo and what it asks for.
  void send(heartbeat& x, std::int64_t now);

  /// Takes a beat of the peer; returns false if it echoes what never left.
  bool take(const heartbeat& x);

  /// Dates what was taken in this turn.
  void date(moment now);

  /// The number of the last beat that the peer has answered.
  std::uint64_t echoed() const {
    return echoed_;
  }

  /// That beat has not left before this time.
  std::int64_t echoed_at() const {
    return echoed_at_;
  }

  /// The peer's last beat had come by this time.
  std::int64_t heard_at() const {
    return heard_at_;
  }

  /// The peer has answered within the last half second.
  bool alive() const {
    return alive_ticks_ > 0;
  }

  /// By how much the own wall clock is ahead of the peer's. Units: ms.
  std::int64_t clock_lead() const {
    return clock_lead_;
  }

private:
  std::deque<std::pair<std::uint64_t, std::int64_t>> unanswered_;
  std::uint64_t sent_ = 0, asked_ = 0, echoed_ = 0, heard_ = 0;
  std::uint64_t heard_wall_ = 0;
  std::int64_t echoed_at_ = long_ago, heard_at_ = long_ago;
  std::int64_t clock_lead_ = 0;
  unsigned alive_ticks_ = 0;
  bool due_ = false, asks_ = false, asks_report_ = false, undated_ = false;
};

} // namespace jindou::cluster
