#pragma once

#include "actors/inspection/table.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace jindou::shell {

enum class format { table, json, csv };

/// Parses `table`, `json` or `csv`. Returns nullopt for any other word.
std::optional<format> format_named(std::string_view word);

/// The settings for printing a response.
struct look {
  format as = format::table;
  /// True if the header row is printed in bold. Use this only on a terminal.
  bool bold = false;
  /// True if the header row is left out, because the output continues an
  /// earlier table.
  bool headless = false;
};

/// Formats a response that is not an error. In JSON, the response is one object
/// on one line.
std::string written(const actors::inspection::table& x, const look& how);

/// Returns the error message of a response as one line, or an empty string if
/// the response is not an error.
std::string complaint(const actors::inspection::table& x);

} // namespace jindou::shell
