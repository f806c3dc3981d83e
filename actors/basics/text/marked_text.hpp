#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace jindou {

/// The characters of a text, some of which are hidden because they are marks.
/// All positions refer to the original text. Pure.
class marked_text {
public:
  /// Returns nothing if `text` is not UTF-8.
  static std::optional<marked_text> decode(std::string_view text);

  /// The original text, with its marks.
  std::u32string_view source() const {
    return source_;
  }

  /// Hides the characters of `part`, which is a view into `source()`.
  void hide(std::u32string_view part);

  /// Shows `x` in place of `part`, which is not empty.
  void replace(std::u32string_view part, char32_t x);

  /// Returns the characters that are not hidden, as UTF-8.
  std::string shown() const;

private:
  std::u32string source_;
  std::u32string shown_;
};

/// True for the characters that `\s` matches in JavaScript.
bool is_space_character(char32_t x);

/// True for a letter or a digit of any script.
bool is_letter_or_digit(char32_t x);

/// True for a letter, a digit or an accent.
bool is_word_character(char32_t x);

/// True for the letters of Thai, Japanese, Chinese and Korean, which can stand
/// directly beside a word.
bool is_unspaced_letter(char32_t x);

} // namespace jindou
