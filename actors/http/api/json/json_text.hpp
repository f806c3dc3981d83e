#pragma once

#include "messages/wire/json/json_text.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

/// The JSON of answers, written without spaces and without a tree. Pure.
namespace jindou::actors::http {

/// A string. Names that clients chose need not be UTF-8; what is not becomes
/// U+FFFD, as in v2.
std::string json_text(std::string_view text);

/// A time as Go writes it, without quotes. Units: ms since 1970.
std::string time_text(std::uint64_t ms);

/// An array of what `json_of` makes of each element, appended to `out`.
template <class Range, class Json>
std::string json_array(const Range& all, Json json_of, std::string out = {}) {
  out += '[';
  std::string_view comma;
  for (const auto& x : all)
    out.append(std::exchange(comma, ",")).append(json_of(x));
  out += ']';
  return out;
}

using wire::json_object;

} // namespace jindou::actors::http
