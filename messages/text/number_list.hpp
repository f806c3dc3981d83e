#pragma once

#include "messages/system/numbers.hpp"

#include <string>
#include <string_view>

/// Lists of numbers in stored text, such as "4 4 7 9".
namespace jindou {

/// Appends decimal numbers to the list in `text`, with a space between two.
template <class... Numbers>
void append_numbers(std::string& text, Numbers... all) {
  ((text += (text.empty() ? "" : " ") + std::to_string(all)), ...);
}

/// Removes a decimal number and the separator after it from the front of
/// `text`. Returns false if `text` does not begin with a number that fits.
template <class Number>
bool take_number(std::string_view& text, Number& to) {
  const auto read = take_leading_number<Number>(text);
  if (!read)
    return false;
  to = *read;
  text.remove_prefix(text.empty() ? 0 : 1);
  return true;
}

} // namespace jindou
