#pragma once

#include "messages/chat/presence/last_seen_row.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::watching {

/// Remembers when users recently went offline, and decides when these times are
/// stored. All nodes remember them, and the leader of the user's Raft group
/// stores them. So a new leader stores what a lost node could not. Pure.
/// Units: `now_ms` is of the steady clock.
class last_seen_memory {
public:
  /// The minimum time between two writes for one user.
  static constexpr std::int64_t write_interval_ms = 60'000;
  /// This leaves a minute for the write after the longest wait for it.
  static constexpr std::int64_t kept_ms = 2 * write_interval_ms;

  /// Records that a user has gone offline.
  void note(const keyed::last_seen_row& x, std::int64_t now_ms);

  /// Returns 0 if the user has not gone offline recently.
  std::int64_t offline_s_of(std::string_view uid) const;

  /// Returns the rows to write now, of the users for whom `leads` is true. It
  /// also forgets the old entries.
  std::vector<keyed::last_seen_row>
  due(std::int64_t now_ms, const std::function<bool(std::string_view)>& leads);

  /// Records that a row from `due` is stored, or needs no write.
  void written(const keyed::last_seen_row& x, std::int64_t now_ms);

  /// Lets `due` return rows without waiting for the interval. Call it when the
  /// node stops.
  void end_intervals();

private:
  struct departure {
    std::int64_t offline_s = 0;
    std::int64_t written_s = 0;
    std::int64_t next_write_ms = INT64_MIN;
    std::int64_t forget_ms = 0;
  };

  std::map<std::string, departure, std::less<>> users_;
};

} // namespace jindou::actors::watching
