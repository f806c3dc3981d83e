#pragma once

#include "actors/basics/moderation/term_finder.hpp"
#include "actors/basics/moderation/word_entry.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::moderation {

/// Finds keywords as whole words and phrases. A keyword does not count where it
/// is a part of an exception. The steps for a text depend only on its length.
/// Pure.
class whole_words {
public:
  explicit whole_words(std::span<const word_entry> entries);

  /// Returns the line of a keyword that `text` has, or 0.
  std::uint32_t line_for(std::string_view text) const;

  /// Returns the number of distinct keywords.
  std::size_t size() const {
    return words_.keywords.terms.size() + literal_.keywords.terms.size();
  }

private:
  /// Byte strings with their lines.
  using patterns = std::vector<std::pair<std::string, std::uint32_t>>;

  struct pattern_set {
    explicit pattern_set(patterns all);

    struct term {
      std::uint32_t size;
      std::uint32_t line;
    };

    std::vector<term> terms;
    term_finder finder{std::span<const std::string>{}};
  };

  /// The entries for one member of `word_forms`.
  struct form_rules {
    pattern_set keywords;
    pattern_set exceptions;

    std::uint32_t line_for(std::string_view form) const;

    /// Returns for each place the end of the exceptions that begin up to there.
    std::vector<std::size_t> excepted_to(std::string_view form) const;
  };

  static form_rules rules_for(std::span<const word_entry> entries,
                              bool is_literal);

  form_rules words_;
  form_rules literal_;
};

} // namespace jindou::moderation
