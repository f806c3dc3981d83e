#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// What the readers of a word list return. Pure.
namespace jindou::moderation {

/// The limit for one keyword, as it is written in the file.
constexpr std::size_t keyword_bytes_max = 256;

/// One keyword or exception.
struct word_entry {
  /// It has no quotes, and no `!` or `*` that the members below stand for.
  std::string text;
  /// The first line of the file is 1.
  std::uint32_t line = 0;
  bool is_exception = false;
  /// The text may be the end of a longer word.
  bool has_open_start = false;
  /// The text may be the beginning of a longer word.
  bool has_open_end = false;
};

struct word_entries {
  /// A file in a wrong format would otherwise fill the log.
  static constexpr std::size_t warnings_max = 20;

  std::vector<word_entry> all;
  /// Each names a line and the solution, but no keyword.
  std::vector<std::string> warnings;
  /// Also counts the warnings beyond `warnings_max`.
  std::size_t warning_count = 0;

  void warn(std::uint32_t line, std::string_view text) {
    if (++warning_count <= warnings_max)
      warnings.push_back("line " + std::to_string(line) + " "
                         + std::string{text});
  }
};

} // namespace jindou::moderation
