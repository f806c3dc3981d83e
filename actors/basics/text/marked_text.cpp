#include "actors/basics/text/marked_text.hpp"

#include "messages/text/code_points.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <utf8proc.h>
#include <utility>

namespace jindou {

namespace {

/// It is no code point.
constexpr char32_t hidden_character = 0xffff'ffff;

utf8proc_category_t unicode_category_of(char32_t x) {
  return utf8proc_category(static_cast<utf8proc_int32_t>(x));
}

} // namespace

std::optional<marked_text> marked_text::decode(std::string_view text) {
  auto all = code_points_in(text);
  if (!all)
    return std::nullopt;
  marked_text res;
  res.source_ = *std::move(all);
  res.shown_ = res.source_;
  return res;
}

void marked_text::hide(std::u32string_view part) {
  const auto at = static_cast<std::size_t>(part.data() - source_.data());
  shown_.replace(at, part.size(), part.size(), hidden_character);
}

void marked_text::replace(std::u32string_view part, char32_t x) {
  hide(part);
  shown_[static_cast<std::size_t>(part.data() - source_.data())] = x;
}

std::string marked_text::shown() const {
  std::string res;
  for (const auto x : shown_)
    if (x != hidden_character)
      wire::append_utf8(res, x);
  return res;
}

bool is_space_character(char32_t x) {
  const auto category = unicode_category_of(x);
  return (x >= '\t' && x <= '\r') || x == 0xfeff
         || (category >= UTF8PROC_CATEGORY_ZS
             && category <= UTF8PROC_CATEGORY_ZP);
}

bool is_letter_or_digit(char32_t x) {
  const auto category = unicode_category_of(x);
  return (category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_LO)
         || (category >= UTF8PROC_CATEGORY_ND
             && category <= UTF8PROC_CATEGORY_NO);
}

/// Unicode counts the last character of some emojis as an accent.
bool is_word_character(char32_t x) {
  const auto category = unicode_category_of(x);
  return category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_NO
         && x != 0xfe0f && x != 0x20e3;
}

bool is_unspaced_letter(char32_t x) {
  return (x >= 0xe00 && x <= 0xe7f) || (x >= 0x3040 && x <= 0x30ff)
         || (x >= 0x3400 && x <= 0x9fff) || (x >= 0xac00 && x <= 0xd7a3)
         || (x >= 0x20000 && x <= 0x3ffff);
}

} // namespace jindou
