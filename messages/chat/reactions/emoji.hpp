#pragma once

#include <cstddef>
#include <string>
#include <string_view>

/// Checks the text of a reaction, and converts it for the store. Pure.
namespace jindou {

/// The size of the longest standard emoji: a kiss with two skin tones.
constexpr std::size_t longest_emoji_bytes = 35;

/// True if `text` is one emoji in the grammar of Unicode (UTS 51): a flag, a
/// keycap, or up to four joined pictographs. It has no list of the recommended
/// sequences, so the emoji of later Unicode versions pass too.
bool is_one_emoji(std::string_view text);

/// A released table holds only 32 bytes of a reaction. The 95 longer standard
/// emoji are all kisses, and fit without their variation selector. Unicode
/// lists that form as the same emoji. These two functions remove the selector
/// and restore it. They change no other text.
std::string stored_emoji(std::string text);
std::string shown_emoji(std::string stored);

} // namespace jindou
