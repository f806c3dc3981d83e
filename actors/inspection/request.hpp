#pragma once

#include "messages/basics/result.hpp"
#include "messages/raft/write_deadline.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {
class loop_gate;
} // namespace jindou::actors

namespace jindou::actors::inspection {

/// The access level that a secret grants. `look` allows read-only commands, and
/// `operate` allows all commands. `moderate` allows only those for reports.
enum class role : std::uint8_t { look, operate, moderate };

/// Describes an option of a shell command, such as `--for 60s`. Commands need
/// not declare `--limit` and `--sort`.
struct option {
  enum class type : std::uint8_t {
    /// A non-negative integer.
    number,
    /// A duration such as `500ms`, `60s` or `5m`. `min` and `max` are in
    /// nanoseconds.
    time,
    /// Any string. `min` and `max` limit its length in bytes.
    text,
  };

  std::string_view name;
  type is = type::number;
  std::int64_t min = 0;
  std::int64_t max = 0;
  /// The description that `help` shows, without a final full stop.
  std::string_view sentence;
};

using later_fun
  = std::function<void(std::chrono::nanoseconds, std::function<void()>)>;

/// A parsed command line, as the command's function receives it. The number of
/// arguments and the values of the options have already been checked.
struct request {
  /// The command line as the shell sent it.
  std::string line;
  std::string command;
  /// The words after the command name, without the options, for example
  /// `user:u1`.
  std::vector<std::string> arguments;
  /// The maximum number of rows in the response. The dispatcher drops further
  /// rows.
  std::size_t limit = 20;
  /// The column to sort by. If empty, the command uses its default order.
  std::string sort;
  /// The options on the command line, by name without the leading `--`.
  std::map<std::string, std::string, std::less<>> options;
  role as = role::look;
  /// True if a cluster member sent the command, which then covers only this
  /// node.
  bool relayed = false;
  /// The name of the caller, as reported by the shell. It is not verified.
  std::string who;
  /// The deadline of the command. After this time, the shell gets a timeout
  /// error, and a later response of the command is dropped.
  std::chrono::steady_clock::time_point deadline;
  write_deadline writes_until = no_write_deadline;
  /// Runs a function after a delay, on the thread that runs the shell commands.
  /// Call `later` only from that thread.
  later_fun later;
  /// The loop of that thread.
  std::shared_ptr<loop_gate> loop;

  /// Returns the value of a `number` option, or `otherwise` if it was not
  /// given.
  std::int64_t number(std::string_view option, std::int64_t otherwise) const;

  /// Returns the value of a `time` option, or `otherwise` if it was not given.
  std::chrono::nanoseconds time(std::string_view option,
                                std::chrono::nanoseconds otherwise) const;
};

/// The maximum number of rows in one response.
constexpr std::size_t rows_max = 1'000;

/// Splits a command line into words. A word in quotes may contain spaces.
/// Errors: a message for the operator if a quote is not closed or there are too
/// many words.
result<std::vector<std::string>, std::string> words_of(std::string_view line);

/// Quotes `word`, so that `words_of` reads it as one unchanged word.
std::string quoted_word(std::string_view word);

/// Parses the words after the command name into `arguments`, `limit`, `sort`
/// and `options`. `known` lists the options of the command. All words after
/// `--` are arguments. Errors: a message for the operator that names the
/// invalid option.
result<request, std::string> read_request(std::span<const std::string> words,
                                          std::span<const option> known);

} // namespace jindou::actors::inspection
