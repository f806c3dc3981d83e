#pragma once

#include "messages/basics/result.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// What a secret allows. Who may operate may look, too.
enum class role : std::uint8_t { look, operate };

/// An option that one command takes beside `--limit` and `--sort`:
/// `--for 60s`.
struct option {
  enum class type : std::uint8_t {
    /// Whole digits.
    number,
    /// `500ms`, `60s`, `5m`; bounds in nanoseconds.
    time,
    /// Anything; bounds in bytes.
    text,
  };

  std::string_view name;
  type is = type::number;
  std::int64_t min = 0;
  std::int64_t max = 0;
  /// What it means, for `help`; no dot at the end.
  std::string_view sentence;
};

using later_fun
  = std::function<void(std::chrono::nanoseconds, std::function<void()>)>;

/// A command as its function gets it: everything is checked, bounds too.
struct request {
  /// As it was typed.
  std::string line;
  std::string command;
  /// What stands behind the command, without options: `user:u1`.
  std::vector<std::string> arguments;
  /// Rows asked for. The inspector cuts what is longer.
  std::size_t limit = 20;
  /// Name of a column, or empty: the command's own order.
  std::string sort;
  /// Options of this command that were given.
  std::map<std::string, std::string, std::less<>> options;
  role as = role::look;
  /// Who asks, by his own account.
  std::string who;
  /// The inspector answers for the function then; what comes later is dropped.
  std::chrono::steady_clock::time_point deadline;
  /// Runs something on the inspector's thread after a while. Only from there.
  later_fun later;

  /// The value of an option of type `number`, or `otherwise`.
  std::int64_t number(std::string_view option, std::int64_t otherwise) const;

  /// The value of an option of type `time`, or `otherwise`.
  std::chrono::nanoseconds time(std::string_view option,
                                std::chrono::nanoseconds otherwise) const;
};

/// Rows that one answer may have at most.
constexpr std::size_t rows_max = 1'000;

/// Cuts a line into words; a quoted one may hold blanks.
/// Errors: what is wrong with it, for people.
result<std::vector<std::string>, std::string> words_of(std::string_view line);

/// Reads what stands behind a command into `arguments`, `limit`, `sort` and
/// `options`.
/// Errors: what is wrong with it, for people.
result<request, std::string> read_request(std::span<const std::string> words,
                                          std::span<const option> known);

} // namespace jindou::actors::inspection
