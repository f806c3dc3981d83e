#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "messages/chat/search/search_port.hpp"
#include "messages/rate_limits.hpp"
#include "storage/chat/search/search_index.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <utility>

namespace jindou::app {

/// A search that has not finished.
struct queued_search {
  text_search request;
  std::chrono::steady_clock::time_point asked = {};
  storage::search_progress progress = {};
};

/// Shares the thread of the index between users. Users take turns, and the
/// searches of one user run in their order. The back end counts as one user
/// whose time has no limit. Pure.
class search_turns {
public:
  /// The unit in which the time of users is counted.
  using tick = std::chrono::duration<std::int64_t, std::ratio<1, 10'000>>;

  /// Returns the ticks that a user gets with this limit of calls.
  static actors::rate share_of(const actors::rate& calls) {
    constexpr std::uint32_t ticks_per_ms
      = std::chrono::milliseconds{1} / tick{1};
    return {ticks_per_ms * rate_limits::search_time.amount(calls.per_second),
            ticks_per_ms * rate_limits::search_time.burst(calls.depth())};
  }

  /// Returns the time until `user` may begin a search, or 0.
  std::int64_t wait_ms(const std::string& user, const actors::rate& share,
                       std::int64_t now_ms) {
    return user.empty() ? 0 : time_.wait_ms(share, user, now_ms);
  }

  void charge(const std::string& user, tick used, const actors::rate& share,
              std::int64_t now_ms) {
    if (!user.empty())
      time_.charge(share, user, static_cast<std::size_t>(used.count()), now_ms);
  }

  void add(queued_search x) {
    queue_.push_back(std::move(x));
  }

  /// Takes the search that has the next turn. Call `end_turn` afterwards.
  /// Shape: `size()` is not 0.
  queued_search take() {
    auto res = std::move(queue_.front());
    queue_.pop_front();
    return res;
  }

  /// Puts the searches of `user` behind all others. `rest` is the search of
  /// this turn, unless it has finished.
  void end_turn(const std::string& user, std::optional<queued_search> rest) {
    if (rest)
      queue_.push_front(*std::move(rest));
    std::ranges::stable_partition(
      queue_, [&user](const auto& x) { return x.request.user != user; });
  }

  std::size_t size() const {
    return queue_.size();
  }

private:
  /// Further users who have searched recently share one limit.
  static constexpr std::size_t users_max = 16'384;

  std::list<queued_search> queue_;
  actors::rate_table time_{users_max};
};

} // namespace jindou::app
