#pragma once

#include "messages/basics/bytes.hpp"

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace jindou::wire {

/// Writes one JSON object without spaces, member by member in the order of the
/// calls. Use it through `json_writer` or `json_object`. Their escapes differ,
/// because each has the bytes that WuKongIM v2 has in that place.
template <class Buffer>
class basic_json_writer {
public:
  using writer = basic_json_writer;

  basic_json_writer()
    requires std::same_as<Buffer, std::string>
      : out_("{") {
    // nop
  }

  /// Appends to `out` and begins the object.
  explicit basic_json_writer(Buffer out) : out_(std::forward<Buffer>(out)) {
    raw("{");
  }

  writer& text(std::string_view name, std::string_view value);
  writer& number(std::string_view name, std::signed_integral auto value) {
    return put_signed(name, value);
  }
  writer& number(std::string_view name, std::unsigned_integral auto value) {
    return put_unsigned(name, value);
  }

  /// A number as a text, as 64-bit ids are written for JavaScript.
  writer& number_text(std::string_view name, std::int64_t value);
  writer& base64(std::string_view name, std::string_view bytes);
  writer& truth(std::string_view name);                        // always true
  writer& json(std::string_view name, std::string_view value); // as it is

  /// An array of the JSON that `json_of` makes of each element.
  template <class Range, class Json>
  writer& array(std::string_view name, const Range& all, Json json_of) {
    json(name, "[");
    std::string_view comma;
    for (const auto& x : all) {
      raw(std::exchange(comma, ","));
      raw(json_of(x));
    }
    raw("]");
    return *this;
  }

  /// Copies the members of another object.
  /// Shape: neither this object nor that one is empty.
  writer& members_of(std::string_view object);

  /// Begin and end an object inside this one. The last `close` ends this one.
  void open(std::string_view name);
  void close();

  /// Ends the object and returns the buffer. Call it only once.
  Buffer end();

private:
  writer& put_signed(std::string_view name, std::int64_t value);
  writer& put_unsigned(std::string_view name, std::uint64_t value);
  char* member(std::string_view name, std::size_t value_bytes);
  char* text_member(std::string_view name, std::size_t text_bytes);
  void raw(std::string_view text);

  Buffer out_;
  bool first_ = true;
};

/// Appends to the bytes of a frame, with the escapes of `json_string`.
using json_writer = basic_json_writer<byte_vector&>;

/// Builds a string for HTTP, with the escapes of `append_json_string`.
using json_object = basic_json_writer<std::string>;

/// `text` as a string of JSON.
std::string json_string(std::string_view text);

/// Appends `text` as a string of JSON with only the escapes that JSON needs, as
/// the HTTP API has them. A broken character becomes one U+FFFD.
void append_json_string(std::string& out, std::string_view text);

/// Number of bytes of the UTF-8 character that `text` begins with, 0 if it
/// begins with none.
std::size_t utf8_size(std::string_view text);

/// True if `text` consists of whole UTF-8 characters.
bool is_valid_utf8(std::string_view text);

} // namespace jindou::wire
