#include "messages/wire/json/json_text.hpp"

#include "messages/wire/base64.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <type_traits>
#include <utility>

namespace jindou::wire {

namespace {

std::uint8_t octet(char c) {
  return static_cast<std::uint8_t>(c);
}

bool continues(std::string_view text, std::size_t from, std::size_t to) {
  if (to > text.size())
    return false;
  for (auto i = from; i < to; ++i)
    if ((octet(text[i]) & 0xc0) != 0x80)
      return false;
  return true;
}

/// Escape of a single byte, "" if it stands for itself. Beyond what JSON needs
/// also the characters that are special in HTML, as the original writes them.
constexpr std::string_view short_escape(char c) {
  switch (c) {
  case '"':
    return "\\\"";
  case '\\':
    return "\\\\";
  case '\b':
    return "\\b";
  case '\f':
    return "\\f";
  case '\n':
    return "\\n";
  case '\r':
    return "\\r";
  case '\t':
    return "\\t";
  case '<':
    return "\\u003c";
  case '>':
    return "\\u003e";
  case '&':
    return "\\u0026";
  default:
    return "";
  }
}

/// Bytes of a character that begins with `lead`; 0: none does.
std::size_t size_by_lead(unsigned lead) {
  if (lead < 0xc2 || lead >= 0xf5)
    return 0;
  if (lead < 0xe0)
    return 2;
  return lead < 0xf0 ? 3 : 4;
}

/// Says whether the character is neither overlong, nor half of a surrogate
/// pair, nor above U+10FFFF.
bool second_fits(unsigned lead, unsigned second) {
  switch (lead) {
  case 0xe0:
    return second >= 0xa0;
  case 0xed:
    return second <= 0x9f;
  case 0xf0:
    return second >= 0x90;
  case 0xf4:
    return second <= 0x8f;
  default:
    return true;
  }
}

/// Bytes of the broken character that `text` begins with: as many as a whole
/// one could begin with (Unicode 3.9, "maximal subpart").
std::size_t broken_size(std::string_view text) {
  auto lead = octet(text[0]);
  if (size_by_lead(lead) == 0 || !continues(text, 1, 2)
      || !second_fits(lead, octet(text[1])))
    return 1;
  return continues(text, 2, 3) ? 3 : 2;
}

/// Whether a byte is a character that stands for itself.
constexpr auto plain_bytes = [] {
  std::array<bool, 256> res{};
  for (std::size_t i = 0x20; i < 0x80; ++i)
    res[i] = short_escape(static_cast<char>(i)).empty();
  return res;
}();

bool needs_no_escape(std::string_view text) {
  return std::ranges::all_of(text,
                             [](char c) { return plain_bytes[octet(c)]; });
}

/// Gives a string of JSON to `raw`, part by part.
template <class Fun>
void append_quoted(std::string_view text, Fun raw) {
  raw("\"");
  while (!text.empty()) {
    auto size = utf8_size(text);
    if (size == 0) {
      raw("\\ufffd");
      size = 1;
    } else if (auto escape = short_escape(text[0]); !escape.empty()) {
      raw(escape);
    } else if (octet(text[0]) < 0x20) {
      constexpr std::string_view digits = "0123456789abcdef";
      raw(octet(text[0]) < 0x10 ? "\\u000" : "\\u001");
      raw(digits.substr(octet(text[0]) & 15, 1));
    } else if (text.starts_with("\u2028") || text.starts_with("\u2029")) {
      raw(text[2] == '\xa8' ? "\\u2028" : "\\u2029");
    } else {
      raw(text.substr(0, size));
    }
    text.remove_prefix(size);
  }
  raw("\"");
}

template <class Buffer>
constexpr bool is_string = std::is_same_v<Buffer, std::string>;

template <class T>
std::string_view decimal(T value, char (&digits)[24]) {
  auto end = std::to_chars(digits, digits + sizeof(digits), value).ptr;
  return {digits, static_cast<std::size_t>(end - digits)};
}

} // namespace

std::size_t utf8_size(std::string_view text) {
  if (text.empty())
    return 0;
  auto lead = octet(text[0]);
  if (lead < 0x80)
    return 1;
  auto size = size_by_lead(lead);
  if (size == 0 || !continues(text, 1, size))
    return 0;
  return second_fits(lead, octet(text[1])) ? size : 0;
}

std::string json_string(std::string_view text) {
  std::string out;
  out.reserve(text.size() + 2);
  append_quoted(text, [&out](std::string_view part) { out += part; });
  return out;
}

bool is_valid_utf8(std::string_view text) {
  while (!text.empty()) {
    const bool ascii = static_cast<unsigned char>(text.front()) < 0x80;
    const auto size = ascii ? 1 : utf8_size(text);
    if (size == 0)
      return false;
    text.remove_prefix(size);
  }
  return true;
}

void append_json_string(std::string& out, std::string_view text) {
  out += '"';
  if (needs_no_escape(text))
    out += std::exchange(text, {});
  while (!text.empty()) {
    auto size = utf8_size(text);
    if (size == 0) {
      out += "\ufffd";
      size = broken_size(text);
    } else if (octet(text[0]) < 0x20 || text[0] == '"' || text[0] == '\\') {
      auto in_quotes = json_string(text.substr(0, 1));
      out.append(in_quotes, 1, in_quotes.size() - 2);
    } else {
      out += text.substr(0, size);
    }
    text.remove_prefix(size);
  }
  out += '"';
}

template <class Buffer>
void basic_json_writer<Buffer>::raw(std::string_view text) {
  if constexpr (is_string<Buffer>)
    out_ += text;
  else
    out_.insert(out_.end(), as_bytes(text).begin(), as_bytes(text).end());
}

/// Returns where the value goes. Growing the buffer is most of the work, so it
/// is done once for a member, and the first member of a string makes space for
/// those of a short message.
template <class Buffer>
char* basic_json_writer<Buffer>::member(std::string_view field,
                                        std::size_t value_bytes) {
  constexpr std::size_t first_capacity = 448;
  std::size_t comma = std::exchange(first_, false) ? 0 : 1;
  auto at = out_.size();
  if (is_string<Buffer> && at == 1)
    out_.reserve(first_capacity);
  out_.resize(at + comma + field.size() + 3 + value_bytes);
  auto* to = reinterpret_cast<char*>(out_.data() + at);
  to[0] = ',';
  to[comma] = '"';
  to = std::ranges::copy(field, to + comma + 1).out;
  *to++ = '"';
  *to++ = ':';
  return to;
}

/// The same between quotes.
template <class Buffer>
char* basic_json_writer<Buffer>::text_member(std::string_view field,
                                             std::size_t text_bytes) {
  auto* to = member(field, text_bytes + 2);
  to[0] = to[text_bytes + 1] = '"';
  return to + 1;
}

template <class Buffer>
auto basic_json_writer<Buffer>::text(std::string_view field,
                                     std::string_view value) -> writer& {
  if (needs_no_escape(value)) {
    std::ranges::copy(value, text_member(field, value.size()));
    return *this;
  }
  member(field, 0);
  if constexpr (is_string<Buffer>)
    append_json_string(out_, value);
  else
    append_quoted(value, [this](std::string_view part) { raw(part); });
  return *this;
}

template <class Buffer>
auto basic_json_writer<Buffer>::put_signed(std::string_view field,
                                           std::int64_t value) -> writer& {
  char digits[24];
  return json(field, decimal(value, digits));
}

template <class Buffer>
auto basic_json_writer<Buffer>::put_unsigned(std::string_view field,
                                             std::uint64_t value) -> writer& {
  char digits[24];
  return json(field, decimal(value, digits));
}

template <class Buffer>
auto basic_json_writer<Buffer>::number_text(std::string_view field,
                                            std::int64_t value) -> writer& {
  char digits[24];
  return text(field, decimal(value, digits));
}

template <class Buffer>
auto basic_json_writer<Buffer>::base64(std::string_view field,
                                       std::string_view bytes) -> writer& {
  base64_encode(as_bytes(bytes), text_member(field, base64_size(bytes.size())));
  return *this;
}

template <class Buffer>
auto basic_json_writer<Buffer>::truth(std::string_view field) -> writer& {
  return json(field, "true");
}

template <class Buffer>
auto basic_json_writer<Buffer>::json(std::string_view field,
                                     std::string_view value) -> writer& {
  std::ranges::copy(value, member(field, value.size()));
  return *this;
}

template <class Buffer>
auto basic_json_writer<Buffer>::members_of(std::string_view object) -> writer& {
  raw(",");
  raw(object.substr(1, object.size() - 2));
  return *this;
}

template <class Buffer>
void basic_json_writer<Buffer>::open(std::string_view field) {
  json(field, "{");
  first_ = true;
}

template <class Buffer>
void basic_json_writer<Buffer>::close() {
  raw("}");
  first_ = false;
}

template <class Buffer>
Buffer basic_json_writer<Buffer>::end() {
  close();
  return std::forward<Buffer>(out_);
}

template class basic_json_writer<byte_vector&>;
template class basic_json_writer<std::string>;

} // namespace jindou::wire
