#pragma once

#include <string>
#include <string_view>

namespace jindou::moderation {

/// These bytes stand before and after each word. No normalized text has them.
constexpr char word_start = '\1';
constexpr char word_end = '\2';

/// A text in the two forms in which a byte search finds only whole words. Both
/// are normalized as for a search. Scripts that put no spaces between words,
/// and emojis, get no marks. So they are found anywhere.
struct word_forms {
  /// One space stands for all white space and punctuation between two words.
  std::string words;
  /// It keeps the punctuation, for keywords such as `a$$`. A sign has a mark on
  /// each side that touches no word.
  std::string literal;
  bool has_signs = false;
};

/// Takes linear time. Pure.
word_forms word_forms_of(std::string_view text);

} // namespace jindou::moderation
