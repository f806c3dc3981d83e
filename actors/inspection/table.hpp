#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

/// The remote shell's side of a node: what commands there are, who may give
/// them, and what they answer.
namespace jindou::actors::inspection {

/// How a text of a table is to be read. All but `text` are decimal digits, so
/// that a shell can sort and write them for people or programs.
enum class kind : std::uint8_t {
  text,
  /// A count or a rate; may have decimals.
  number,
  bytes,
  /// Nanoseconds.
  duration,
  /// Milliseconds since 1970.
  time,
  /// 0 to 100, may have decimals.
  percent,
};

struct column {
  /// One word in lower case: also its name in JSON and for `--sort`.
  std::string name;
  kind is = kind::text;
};

/// One value with a name of its own: `uptime`.
struct fact {
  std::string name;
  std::string text;
  kind is = kind::text;
};

/// How a command ended; the exit code of a shell follows from it.
enum class outcome : std::uint8_t {
  ok,
  /// Could not be done now.
  failed,
  /// Was given wrongly.
  usage,
  /// Whoever asked may not.
  refused,
  /// Was answered, and the answer is that something is wrong with the node.
  unhealthy,
};

/// What a command answers.
/// Shape: facts, then rows, then notes; each may be empty. Texts of users may
///        hold any byte; the shell shows them harmlessly.
struct table {
  outcome end = outcome::ok;
  std::vector<fact> facts;
  std::vector<column> columns;
  /// One text per column; an empty one means "not known" or "none".
  std::vector<std::vector<std::string>> rows;
  /// How many rows there would be without a limit; 0: those that are here.
  std::uint64_t total = 0;
  /// Whole sentences for people, or what went wrong.
  std::vector<std::string> notes;
  /// Command line that brings what comes next, for what is followed live: the
  /// shell gives it as soon as it has shown this answer. Empty: this is all.
  std::string next;
  /// Sorted and cut as was asked already. Does not travel.
  bool arranged = false;
};

/// The answer of a command that brings nothing but its reason.
inline table ended(outcome how, std::string why) {
  table res;
  res.end = how;
  res.notes.push_back(std::move(why));
  return res;
}

/// A duration as a table holds it.
inline std::string digits(std::chrono::nanoseconds x) {
  return std::to_string(x.count());
}

} // namespace jindou::actors::inspection
