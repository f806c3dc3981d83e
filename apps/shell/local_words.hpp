#pragma once

#include "apps/shell/view.hpp"
#include "messages/basics/result.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace jindou::shell {

/// A line of the shell without the options that are the shell's own.
struct shell_line {
  /// What the node gets.
  std::string text;
  std::optional<format> as;
  /// Ask again after so long, until interrupted.
  std::chrono::milliseconds watch{0};
};

/// Takes `--json`, `-o FORMAT` and `--watch TIME` out of a line.
/// Errors: what is wrong with them, for people.
result<shell_line, std::string> read_line(const std::string& line);

/// Reads `500ms`, `1s`, `2m`; nothing for less than 100 ms or no time.
std::optional<std::chrono::milliseconds> watch_time(const std::string& text);

} // namespace jindou::shell
