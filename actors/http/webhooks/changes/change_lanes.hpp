#pragma once

#include "actors/http/webhooks/changes/change_events.hpp"
#include "actors/services/log_feeds/rejection.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

namespace jindou::actors::webhooks {

/// The positions of a `change_feed` in one Raft group. A chat whose event the
/// back end rejects is *held*: it gets a lane of its own, and the main lane
/// goes on without it. That lane ends when it has caught up. Pure.
class change_lanes {
public:
  /// At these limits, a further rejected event blocks the main lane. The lower
  /// one keeps the retries few while the back end rejects everything.
  static constexpr std::size_t held_max = 256;
  static constexpr std::size_t unconfirmed_max = 8;

  /// The event that failed as the only event of a request.
  struct failed_event {
    change_number change = 0;
    rejection state;
  };

  struct lane {
    /// Its changes up to this number are reported.
    change_number passed = 0;
    std::int64_t next_read_ms = 0;
    /// The wall-clock time of its oldest waiting event, or 0.
    std::int64_t oldest_ms = 0;
    std::optional<failed_event> blocked = {};
    /// It is higher for a lane that has had its turn later.
    std::uint64_t turn = 0;
  };

  /// The name of a lane is its held chat. The main lane has this one.
  static inline const channel_key main_name = {};

  /// Shape: the lane exists.
  lane& at(const channel_key& name) {
    return name == main_name ? main_ : held_.at(name);
  }

  /// Returns the name of the lane that is due and has waited longest.
  std::optional<channel_key> take_turn(const rejection::context& now);

  /// Removes from `page` what other lanes send. A held chat stays behind the
  /// main lane, so that no event comes twice when its lane ends.
  void select(const channel_key& name, change_event_page& page) const;

  /// Notes that a lane has reported its changes up to `end`. With `more`,
  /// changes follow.
  void pass(const channel_key& name, change_number end, bool more);

  /// Moves the blocked event of the main lane, which is one of `chat`, to a new
  /// lane. Returns false if the main lane must wait instead.
  bool hold(const channel_key& chat, bool after_outage,
            const rejection::context& now);

  /// Returns the number up to which all lanes have reported their changes.
  change_number complete_to() const;

  /// Returns the wall-clock time of the oldest waiting event, or 0.
  std::int64_t oldest_ms() const;

  /// True if a retry must succeed before a further change up to `goal` is sent.
  bool awaits_retry(change_number goal) const;

private:
  lane main_;
  std::map<channel_key, lane> held_;
  std::uint64_t turns_ = 0;
};

} // namespace jindou::actors::webhooks
