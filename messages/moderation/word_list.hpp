#pragma once

#include "messages/basics/result.hpp"
#include "messages/moderation/term_finder.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::moderation {

/// The keywords of `moderation.words-file`. A text matches a keyword if a
/// search for that keyword would find it (`messages/search/search_text.hpp`).
/// Pure.
class word_list {
public:
  static constexpr std::size_t keywords_max = 10'000;
  static constexpr std::size_t keyword_bytes_max = 256;
  /// Enough for `keywords_max` lines of 100 characters in UTF-16.
  static constexpr std::size_t file_bytes_max = 2 << 20;

  /// Reads the content of a file, in any encoding of `as_utf8`.
  /// Errors: a sentence that names the line and the solution, but no keyword.
  static result<word_list, std::string> parse(std::string_view content);

  /// True if `text` has all words of one keyword.
  bool matches(std::string_view text) const;

  /// Returns the number of distinct keywords.
  std::size_t size() const {
    return size_;
  }

private:
  using terms = std::vector<std::string>;
  using term_numbers = std::vector<std::uint32_t>;

  word_list(const std::vector<terms>& keywords, const terms& all);

  term_finder finder_;
  /// Each keyword is listed under its rarest term. So a word that many keywords
  /// share does not make a text with that word expensive.
  std::vector<std::vector<term_numbers>> by_term_;
  std::size_t size_;
};

/// The current word list of a node, which a reload replaces. It never holds
/// null once the node serves.
using shared_words = std::atomic<std::shared_ptr<const word_list>>;

/// It is null if the node has no word list.
using shared_words_ptr = std::shared_ptr<const shared_words>;

/// Returns the current list, or null if the node has none.
inline std::shared_ptr<const word_list> current(const shared_words_ptr& x) {
  return x ? x->load() : nullptr;
}

} // namespace jindou::moderation
