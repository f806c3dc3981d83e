#pragma once

#include <charconv>
#include <optional>
#include <string_view>
#include <type_traits>

/// Numbers in text. No function accepts a blank, a plus sign or `0x`. Only a
/// signed type accepts a minus sign. A number that does not fit is no number.
/// A floating-point type ignores `base`, and also accepts `inf` and `nan`.
namespace jindou {

/// Removes the number with which `text` begins. If there is none, `text` stays.
template <class T>
std::optional<T> take_leading_number(std::string_view& text, int base = 10) {
  T res{};
  std::from_chars_result read{};
  if constexpr (std::is_floating_point_v<T>)
    read = std::from_chars(text.begin(), text.end(), res);
  else
    read = std::from_chars(text.begin(), text.end(), res, base);
  if (read.ec != std::errc{})
    return std::nullopt;
  text = {read.ptr, text.end()};
  return res;
}

/// Returns the number with which `text` begins, and ignores the rest.
template <class T>
std::optional<T> leading_number(std::string_view text, int base = 10) {
  return take_leading_number<T>(text, base);
}

/// Returns nothing unless all of `text` is one number.
template <class T>
std::optional<T> parse_number(std::string_view text, int base = 10) {
  const auto res = take_leading_number<T>(text, base);
  return text.empty() ? res : std::nullopt;
}

} // namespace jindou
