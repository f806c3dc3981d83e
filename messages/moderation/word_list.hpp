#pragma once

#include "messages/basics/result.hpp"
#include "messages/moderation/whole_words.hpp"
#include "messages/moderation/word_beginnings.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace jindou::moderation {

/// How a list is read and matched. `moderation.whole-words-on` chooses it.
enum class word_rule : std::uint8_t { beginnings, whole_words };

constexpr std::size_t keywords_max(word_rule x) {
  return x == word_rule::whole_words ? 100'000 : 10'000;
}

/// Enough for `keywords_max` lines of 40 characters in UTF-16. The automaton
/// needs up to 21 bytes for each byte of a keyword.
constexpr std::size_t file_bytes_max(word_rule x) {
  return (x == word_rule::whole_words ? 8UL : 2UL) << 20U;
}

/// The keywords of `moderation.words-file`. Pure.
class word_list {
public:
  /// Reads the content of a file, in any encoding of `as_utf8`.
  /// Errors: a sentence that names the cause and the solution, but no keyword.
  static result<word_list, std::string> parse(std::string_view content,
                                              word_rule rule);

  /// Returns the line of the file whose keyword `text` has, or 0.
  std::uint32_t line_for(std::string_view text) const;

  /// Returns the number of distinct keywords.
  std::size_t size() const;

  word_rule rule() const;

  /// Returns a sentence for each of the first unclear lines.
  const std::vector<std::string>& warnings() const {
    return warnings_;
  }

private:
  using matcher = std::variant<word_beginnings, whole_words>;

  word_list(matcher keywords, std::vector<std::string> warnings);

  matcher keywords_;
  std::vector<std::string> warnings_;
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
