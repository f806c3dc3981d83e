#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>

namespace jindou::actors::inspection {

/// One log line that the command `recent` can show.
struct recent_line {
  std::int64_t at_ms = 0;
  /// Counts the lines that this process has kept.
  std::uint64_t no = 0;
  std::string level, event, text;
};

/// Keeps the last warnings and errors. Pure.
class recent_log {
public:
  static constexpr std::size_t lines_max = 500;
  static constexpr std::size_t text_bytes_max = 700;

  /// Keeps `message`, and drops the oldest line beyond the limit.
  /// Shape: `message` is `[event-id] text`.
  void add(std::int64_t at_ms, std::string_view level,
           std::string_view message);

  /// Returns the lines, oldest first.
  const std::deque<recent_line>& lines() const {
    return lines_;
  }

private:
  std::deque<recent_line> lines_;
  std::uint64_t last_no_ = 0;
};

/// Makes all loggers of the process also write to a `recent_log`. Call it once,
/// before another thread logs.
void keep_recent_lines();

/// Returns a copy of the lines that were kept. Any thread may call it.
std::deque<recent_line> recent_warnings();

} // namespace jindou::actors::inspection
