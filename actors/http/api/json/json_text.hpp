#pragma once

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

/// An object, its members in the order of the calls.
class json_object {
public:
  json_object& text(std::string_view name, std::string_view value);
  json_object& number(std::string_view name, std::uint64_t value);
  json_object& base64(std::string_view name, std::string_view bytes);
  /// `value` is JSON already.
  json_object& json(std::string_view name, std::string_view value);
  /// Shape: neither this object nor that one is empty.
  json_object& members_of(std::string_view object);

  template <class Range, class Json>
  json_object& array(std::string_view name, const Range& all, Json json_of) {
    json(name, "");
    out_ = json_array(all, json_of, std::move(out_));
    return *this;
  }

  /// Returns the text, once.
  std::string end();

private:
  std::string out_ = "{";
};

} // namespace jindou::actors::http
