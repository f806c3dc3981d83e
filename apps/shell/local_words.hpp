#pragma once

#include "apps/shell/view.hpp"
#include "messages/basics/result.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace jindou::shell {

/// A command line, split into the part for the node and the options that the
/// shell handles itself.
struct shell_line {
  /// The command line that is sent to the node.
  std::string text;
  std::optional<format> as;
  /// The interval at which the command is repeated until Ctrl-C. 0 means that
  /// the line has no `--watch`.
  std::chrono::milliseconds watch{0};
};

/// Extracts `--json`, `-o FORMAT` and `--watch TIME` from a command line.
/// Errors: a message for the operator if one of these options has an invalid
/// value.
result<shell_line, std::string> read_line(const std::string& line);

/// Parses a `--watch` interval such as `500ms`, `1s` or `2m`. Returns nullopt
/// if it is invalid or not between 100 ms and 1 hour.
std::optional<std::chrono::milliseconds> watch_time(const std::string& text);

} // namespace jindou::shell
