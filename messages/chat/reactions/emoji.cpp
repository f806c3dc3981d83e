#include "messages/chat/reactions/emoji.hpp"

#include "messages/text/code_points.hpp"

#include <algorithm>
#include <optional>
#include <utf8proc.h>
#include <utility>

namespace jindou {

namespace {

constexpr char32_t emoji_joiner = 0x200d;
constexpr char32_t emoji_selector = 0xfe0f;

/// A family of four has the most parts.
constexpr int emoji_parts_max = 4;

/// The heart and the kiss mark between the two persons of a kiss.
constexpr std::string_view whole_kiss = "\u200d\u2764\ufe0f\u200d\U0001f48b";
constexpr std::string_view short_kiss = "\u200d\u2764\u200d\U0001f48b";

/// Other tags are invisible, and could hold any text.
constexpr std::u32string_view flags_with_tags[]{
  U"\U0001f3f4\U000e0067\U000e0062\U000e0065\U000e006e\U000e0067\U000e007f",
  U"\U0001f3f4\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f",
  U"\U0001f3f4\U000e0067\U000e0062\U000e0077\U000e006c\U000e0073\U000e007f",
};

bool is_skin_tone(char32_t x) {
  return x >= 0x1f3fb && x <= 0x1f3ff;
}

bool is_flag_letter(char32_t x) {
  return x >= 0x1f1e6 && x <= 0x1f1ff;
}

/// Unicode reserves the free code points of these blocks for later emoji.
bool is_pictograph(char32_t x) {
  const auto* known = utf8proc_get_property(static_cast<utf8proc_int32_t>(x));
  if (known->category == UTF8PROC_CATEGORY_CN)
    return (x >= 0x1f680 && x <= 0x1f7ff) || (x >= 0x1fa70 && x <= 0x1faff);
  return known->boundclass == UTF8PROC_BOUNDCLASS_EXTENDED_PICTOGRAPHIC;
}

bool is_emoji_flag(std::u32string_view x) {
  return (x.size() == 2 && std::ranges::all_of(x, is_flag_letter))
         || std::ranges::count(flags_with_tags, x) != 0;
}

bool is_keycap(std::u32string_view x) {
  constexpr std::u32string_view keys = U"0123456789#*";
  return keys.find(x.front()) != std::u32string_view::npos
         && (x.substr(1) == U"\ufe0f\u20e3" || x.substr(1) == U"\u20e3");
}

/// Each part is a pictograph, with an optional selector or skin tone.
bool is_joined_pictographs(std::u32string_view x) {
  for (int parts = 0; parts < emoji_parts_max; ++parts) {
    if (x.empty() || !is_pictograph(x.front()))
      return false;
    x.remove_prefix(1);
    if (!x.empty() && (x.front() == emoji_selector || is_skin_tone(x.front())))
      x.remove_prefix(1);
    if (!x.starts_with(emoji_joiner))
      return x.empty();
    x.remove_prefix(1);
  }
  return false;
}

/// Changes only a text that has the size of the longest emoji with
/// `whole_kiss`.
std::string replace_kiss(std::string x, std::string_view from,
                         std::string_view to) {
  if (x.size() + whole_kiss.size() - from.size() != longest_emoji_bytes)
    return x;
  if (const auto at = x.find(from); at != std::string::npos && is_one_emoji(x))
    x.replace(at, from.size(), to);
  return x;
}

} // namespace

bool is_one_emoji(std::string_view text) {
  const auto x = code_points_in(text);
  if (!x || x->empty())
    return false;
  return is_emoji_flag(*x) || is_keycap(*x) || is_joined_pictographs(*x)
         || (x->size() == 1 && is_skin_tone(x->front()));
}

std::string stored_emoji(std::string text) {
  return replace_kiss(std::move(text), whole_kiss, short_kiss);
}

std::string shown_emoji(std::string stored) {
  return replace_kiss(std::move(stored), short_kiss, whole_kiss);
}

} // namespace jindou
