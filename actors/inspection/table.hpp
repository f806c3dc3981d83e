#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

/// The server side of `jindou-shell`: the commands, their access control and
/// their responses.
namespace jindou::actors::inspection {

/// The type of a value in a `table`. All types except `text` are sent as plain
/// decimal numbers, so that they can be sorted and then formatted for people or
/// for programs.
enum class kind : std::uint8_t {
  text,
  /// A count or a rate. It may have decimals.
  number,
  bytes,
  /// A duration in nanoseconds.
  duration,
  /// A point in time, in milliseconds since the Unix epoch.
  time,
  /// A percentage from 0 to 100. It may have decimals.
  percent,
};

struct column {
  /// One word in lower case. JSON output and `--sort` use the same name.
  std::string name;
  kind is = kind::text;
};

/// A single named value in a response, such as `uptime`.
struct fact {
  std::string name;
  std::string text;
  kind is = kind::text;
};

/// The result of a command. It determines the exit code of the shell.
enum class outcome : std::uint8_t {
  ok,
  /// The command was valid, but the node could not execute it.
  failed,
  /// The command line was invalid.
  usage,
  /// The secret is wrong, or it does not allow this command.
  refused,
  /// The command succeeded and reports a problem with the node.
  unhealthy,
};

/// The response to a shell command.
/// Shape: the shell prints the single named values (`facts`), then the rows,
/// then the notes. Each part may be empty. Strings from users may contain any
/// byte, so the shell escapes control characters in its tables.
struct table {
  outcome end = outcome::ok;
  std::vector<fact> facts;
  std::vector<column> columns;
  /// Each row has one string per column. An empty string means "unknown" or
  /// "none".
  std::vector<std::vector<std::string>> rows;
  /// The number of rows before the limit was applied. 0 means that `rows` is
  /// complete.
  std::uint64_t total = 0;
  /// Explanations for the operator, or the error message if the command failed.
  std::vector<std::string> notes;
  /// For a live command such as `tap`, the command line that fetches the next
  /// rows. The shell sends it after it has printed this response. Empty if no
  /// more rows follow.
  std::string next;
  /// True if the rows are already sorted and limited as requested. This member
  /// is not sent to the shell.
  bool arranged = false;
};

/// Returns a response that has only an outcome and a message.
inline table ended(outcome how, std::string why) {
  table res;
  res.end = how;
  res.notes.push_back(std::move(why));
  return res;
}

/// Formats a duration as a table cell, in nanoseconds.
inline std::string digits(std::chrono::nanoseconds x) {
  return std::to_string(x.count());
}

} // namespace jindou::actors::inspection
