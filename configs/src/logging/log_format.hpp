#pragma once

#include <spdlog/formatter.h>

#include <chrono>
#include <memory>
#include <string>
#include <string_view>

namespace jindou::configs {

/// One log line, taken apart. The texts come from anywhere.
struct log_line {
  std::chrono::system_clock::time_point time;
  std::string_view level;
  std::string_view room;
  /// `[kebab-id] subject verb object`.
  std::string_view message;
};

/// Renders `time level room message` for people, as `visible_text` shows it.
std::string text_line(const log_line& x);

/// Renders one JSON object with the members time, level, room, id (if the
/// message begins with one) and message. Valid JSON and UTF-8 whatever the
/// message holds.
std::string json_line(const log_line& x);

/// Returns the formatter of a sink. Lines for the journal begin with `<N>`, the
/// priority that it files them under.
std::unique_ptr<spdlog::formatter> make_formatter(bool json,
                                                  bool for_journal = false);

/// Whether a descriptor leads into the journal of systemd.
bool is_journal(int fd);

/// Marks each line of a text as an error for the journal, if standard error
/// leads there.
std::string as_errors(std::string_view lines);

} // namespace jindou::configs
