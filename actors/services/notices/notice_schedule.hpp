#pragma once

#include "messages/log/changes/chat_change.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace jindou::actors {

/// Decides when the notice of a change is sent. The first one is due at once.
/// Equal changes within the next second are merged into one notice at the end
/// of that second, so a notice always follows the last change. Receipts can
/// have a shorter interval. Pure.
///
/// A removal waits until the channel's members have not changed for a second.
/// The reset of a long list first removes everybody, and its later commands add
/// those who stay.
class notice_schedule {
public:
  using clock = std::chrono::steady_clock;

  static constexpr std::chrono::seconds interval{1};

  /// A removal waits no longer, even if the members keep changing.
  static constexpr std::chrono::seconds removal_wait_max{10};

  /// `most` limits the different changes that wait or were sent just now.
  explicit notice_schedule(std::size_t most) : most_(most) {
    // nop
  }

  /// Returns false if the change is dropped because of that limit.
  bool add(chat_change x, clock::time_point now);

  /// Sets the interval that follows each later notice of receipts.
  void change_receipt_interval(clock::duration x) {
    receipt_interval_ = x;
  }

  /// Returns the next change whose notice must be sent now.
  std::optional<chat_change> take(clock::time_point now);

  /// Returns when `take` must be called again, after it has returned nothing.
  std::optional<clock::time_point> next_time() const;

  std::size_t due_count() const {
    return due_.size();
  }

  /// True if a notice waits for the end of an interval.
  bool has_postponed() const;

private:
  struct known_change {
    bool needs_notice = false;
    clock::time_point last_added;
    /// It has each member once.
    std::vector<raised_receipt> raised = {};
    /// That of the first change which has no notice yet.
    std::uint32_t reactions_after = 0;
  };

  /// The keys lack `raised` and `reactions_after`, so a chat has one entry for
  /// all its receipts, and one for its reactions.
  using change_map = std::map<chat_change, known_change>;

  void end_intervals(clock::time_point now);
  bool awaits_members(change_map::const_iterator x,
                      clock::time_point now) const;

  std::size_t most_;
  clock::duration receipt_interval_ = interval;
  change_map known_;
  // Each known change is in exactly one of these two.
  std::deque<change_map::iterator> due_;
  /// The key is the end of the interval.
  std::multimap<clock::time_point, change_map::iterator> quiet_;
};

} // namespace jindou::actors
