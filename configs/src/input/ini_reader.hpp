#pragma once

#include "configs/src/config_error.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::configs {

/// What stands behind a key. What type it is, the option knows.
struct ini_value {
  /// Without quotes and escapes.
  std::string text;
  bool quoted = false;
  /// A comment begins right behind it, without a blank between them. A text
  /// without quotes may have been cut there.
  bool cut = false;
};

/// One `key = value` of a file, or one section head (then without value).
struct ini_entry {
  /// Section and key, joined by dots; `global.` is left out.
  std::string key;
  int line = 0;
  bool is_section = false;
  ini_value value;
};

/// Returns what editors make of a text as UTF-8 with LF behind its lines: marks
/// of the encoding, UTF-16, CR LF, CR alone and a closing Ctrl-Z are gone.
/// Errors: control characters and lines that are too long, with their line.
result<std::string, config_error> plain_lines(std::string_view text);

/// Reads a whole file as people and their editors save it: UTF-8 or UTF-16,
/// any ends of lines, comments with `;` or `#`, values with or without quotes.
/// `key { key = value }` nests.
/// Errors: an error with line and reason; never throws on any input.
result<std::vector<ini_entry>, config_error>
read_ini_text(std::string_view text);

/// Longest file, longest line, deepest nesting.
constexpr std::size_t ini_bytes_max = 256 << 10;
constexpr std::size_t ini_line_bytes_max = 8 << 10;
constexpr std::size_t ini_depth_max = 8;

} // namespace jindou::configs
