#include "messages/chat/search/accents.hpp"

#include <algorithm>
#include <array>
#include <utf8proc.h>

namespace jindou::search {

namespace {

struct typed_letter {
  char32_t code;
  std::string_view typed;
};

/// The Latin letters with a stroke, and the ligatures. Unicode does not
/// decompose them.
constexpr typed_letter typed_letters[]{
  {U'æ', "ae"}, {U'ð', "d"}, {U'ø', "o"},  {U'þ', "th"}, {U'đ', "d"},
  {U'ħ', "h"},  {U'ł', "l"}, {U'œ', "oe"}, {U'ŧ', "t"},
};

/// True for an accent that has no composed form with its letter, such as the
/// stress mark of Russian, and for the vowel points of Hebrew.
bool is_separate_accent(char32_t x) {
  return (x >= 0x300 && x <= 0x36f)
         || (x >= 0x591 && x <= 0x5c7
             && utf8proc_category(static_cast<utf8proc_int32_t>(x))
                  == UTF8PROC_CATEGORY_MN);
}

char32_t base_letter_of(char32_t x) {
  std::array<utf8proc_int32_t, 4> parts{};
  utf8proc_decompose_char(static_cast<utf8proc_int32_t>(x), parts.data(),
                          parts.size(), UTF8PROC_DECOMPOSE, nullptr);
  return static_cast<char32_t>(parts[0]);
}

} // namespace

std::optional<std::string_view> unaccented(char32_t x) {
  constexpr std::string_view ascii = "abcdefghijklmnopqrstuvwxyz";
  if (is_separate_accent(x))
    return "";
  if ((x < 0xc0 || x > 0x24f) && (x < 0x1e00 || x > 0x1eff))
    return std::nullopt;
  const auto base = base_letter_of(x);
  if (base >= 'a' && base <= 'z')
    return ascii.substr(base - 'a', 1);
  const auto* at = std::ranges::find(typed_letters, base, &typed_letter::code);
  if (at == std::end(typed_letters))
    return std::nullopt;
  return at->typed;
}

} // namespace jindou::search
