#pragma once

#include "messages/basics/result.hpp"
#include "messages/moderation/term_finder.hpp"
#include "messages/moderation/word_entry.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The rule for the word list without `moderation.whole-words-on`. Pure.
namespace jindou::moderation {

/// Reads one keyword from each line, with all its signs. It warns of a line
/// that `read_word_line` would read differently.
/// Errors: a sentence that names the line and the solution, but no keyword.
result<word_entries, std::string> read_plain_lines(std::string_view text);

/// Finds a keyword if a search would (`messages/search/search_text.hpp`).
class word_beginnings {
public:
  explicit word_beginnings(std::span<const word_entry> entries);

  /// Returns the first line of which `text` has all words, or 0.
  std::uint32_t line_for(std::string_view text) const;

  /// Returns the number of distinct keywords.
  std::size_t size() const {
    return size_;
  }

private:
  struct keyword {
    std::vector<std::uint32_t> terms;
    std::uint32_t line = 0;
  };

  term_finder finder_{std::span<const std::string>{}};
  /// Each keyword is listed under its rarest term. So a word that many keywords
  /// share does not make a text with that word expensive.
  std::vector<std::vector<keyword>> by_term_;
  std::size_t size_ = 0;
};

} // namespace jindou::moderation
