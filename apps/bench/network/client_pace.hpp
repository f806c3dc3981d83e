#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <utility>
#include <vector>

// When `@jindou/client` does its background work. All of it is pure.
// Units: ns.

namespace jindou::bench {

/// When one user reports marks. It follows `logic/mark_pace.ts` of the client.
class report_pace {
public:
  /// Takes the end of a report that has needed `took`.
  void note(std::int64_t took, std::int64_t now) {
    std::ranges::rotate(recent_, recent_.begin() + 1);
    recent_.back() = took;
    ended_ = now;
  }

  /// The end of a report that was a call. It counts as slow.
  void note_call(std::int64_t now) {
    note(slow, now);
  }

  /// Returns the time of the report for a message that is read `now`.
  std::int64_t due(std::int64_t now) const {
    constexpr std::int64_t pause_min = 200'000'000;
    constexpr std::int64_t pause_max = 1'800'000'000;
    const auto slowest = std::clamp(std::ranges::max(recent_), quick, slow);
    const auto pause
      = pause_min
        + (slowest - quick) * (pause_max - pause_min) / (slow - quick);
    return std::max(now, ended_ + pause) + pause / 9;
  }

private:
  static constexpr std::int64_t quick = 100'000'000;
  static constexpr std::int64_t slow = 250'000'000;

  std::array<std::int64_t, 4> recent_{};
  std::int64_t ended_ = 0;
};

/// When one user checks a receipt that stays incomplete. It follows
/// `logic/marks.ts` of the client.
class receipt_pace {
public:
  /// Returns true if a sync at the time `now` causes a check.
  bool take(std::int64_t now) {
    constexpr std::int64_t minute = 60'000'000'000;
    if (now < next_)
      return false;
    pause_ = std::clamp(2 * pause_, 2 * minute, 8 * minute);
    next_ = now + pause_;
    return true;
  }

private:
  std::int64_t pause_ = 0;
  std::int64_t next_ = 0;
};

/// When one user reads the feed of a chat's reactions. It follows
/// `logic/reaction_notices.ts` of the client, where notices wait for a call.
class reaction_pace {
public:
  /// The reaction numbers whose changes a notice carries.
  struct carried {
    std::uint32_t after = 0;
    std::uint32_t last = 0;
  };

  /// These two return true if the user calls now.
  bool on_notice(std::optional<carried> x) {
    waiting_.push_back(x);
    return !calling_ && take_waiting();
  }

  bool on_response(std::uint32_t position) {
    position_ = position;
    calling_ = false;
    return take_waiting();
  }

  std::uint32_t position() const {
    return position_;
  }

private:
  bool take_waiting() {
    for (const auto& x : std::exchange(waiting_, {})) {
      if (x && x->after <= position_ && position_ <= x->last)
        position_ = x->last;
      else
        calling_ = true;
    }
    return calling_;
  }

  std::uint32_t position_ = 0;
  bool calling_ = false;
  std::vector<std::optional<carried>> waiting_;
};

/// When the users sync their conversations: each after 30 to 90 seconds.
class sync_plan {
public:
  explicit sync_plan(std::uint64_t seed) : random_(seed) {
    // nop
  }

  /// The first sync comes within a minute, as for a user who has long been
  /// online. So a short run has its share.
  void add(std::uint32_t user, std::int64_t now) {
    due_.emplace(now + within_a_minute(), user);
  }

  /// Returns the next user who must sync. Syncs that a pause of the load has
  /// delayed are left out, because they would come all at once.
  std::optional<std::uint32_t> take(std::int64_t now) {
    while (!due_.empty() && due_.begin()->first <= now) {
      const auto [time, user] = *due_.begin();
      due_.erase(due_.begin());
      if (now - time < 2 * second) {
        add(user, now + 30 * second);
        return user;
      }
      add(user, now);
    }
    return std::nullopt;
  }

private:
  static constexpr std::int64_t second = 1'000'000'000;

  std::int64_t within_a_minute() {
    return std::uniform_int_distribution<std::int64_t>{1, 60 * second}(random_);
  }

  std::mt19937_64 random_;
  std::multimap<std::int64_t, std::uint32_t> due_;
};

} // namespace jindou::bench
