#pragma once

#include "actors/basics/moderation/whole_words.hpp"
#include "messages/basics/result.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::moderation {

constexpr std::size_t keywords_max = 100'000;

/// Enough for `keywords_max` lines of 40 characters in UTF-16. The automaton
/// needs up to 21 bytes for each byte of a keyword.
constexpr std::size_t file_bytes_max = 8UL << 20U;

/// The keywords of `moderation.words-file`. Pure.
class word_list {
public:
  /// Reads the content of a file, in any encoding of `decoded_text`.
  /// Errors: a sentence that names the cause and the solution, but no keyword.
  static result<word_list, std::string> parse(std::string_view content);

  /// Returns the line of the file whose keyword `text` has, or 0.
  std::uint32_t line_for(std::string_view text) const;

  /// Returns the number of distinct keywords.
  std::size_t size() const;

  /// Returns a sentence for each of the first unclear lines.
  const std::vector<std::string>& warnings() const {
    return warnings_;
  }

private:
  word_list(whole_words keywords, std::vector<std::string> warnings);

  whole_words keywords_;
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
