#include "actors/basics/moderation/lenient_types.hpp"

#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/strict_payload.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <string>

namespace jindou::moderation {

namespace {

using found_type = std::optional<std::uint16_t>;

/// Parsers drop or skip control characters, byte order marks and invalid bytes.
bool is_visible_ascii(unsigned c) {
  return c > ' ' && c < 0x7f;
}

/// Removes the escape sequence after a backslash from `rest`, and returns its
/// character. Android takes a sign in `\u+074`, and reads `\y` as `y`.
unsigned take_escape(std::string_view& rest) {
  constexpr std::string_view controls = "bfnrt";
  unsigned res = static_cast<unsigned char>(rest.front());
  rest.remove_prefix(1);
  if (res != 'u')
    return controls.find(static_cast<char>(res)) == controls.npos ? res : 0;
  auto digits = rest.substr(0, 4);
  const auto size = digits.size();
  digits.remove_prefix(digits.starts_with('+') ? 1 : 0);
  const auto code = parse_number<decltype(res)>(digits, 16);
  if (!code && !digits.empty())
    return 0;
  rest.remove_prefix(size);
  return code.value_or(res);
}

/// Decodes the escapes, and keeps only the visible ASCII characters.
std::string visible_ascii_of(std::string_view rest) {
  std::string res;
  res.reserve(rest.size());
  while (!rest.empty()) {
    unsigned c = static_cast<unsigned char>(rest.front());
    rest.remove_prefix(1);
    if (c == '\\' && !rest.empty())
      c = take_escape(rest);
    if (is_visible_ascii(c))
      res.push_back(static_cast<char>(c));
  }
  return res;
}

/// Reads the number at the start of the C string `text` in each way in which an
/// SDK does. Java and Objective-C keep only the low 32 bits.
found_type type_in_number(const char* text, const type_filter& is_wanted) {
  constexpr double exact_max = 9e18;
  const auto real = std::strtod(text, nullptr);
  for (const auto x :
       {std::strtoll(text, nullptr, 10), std::strtoll(text, nullptr, 0),
        std::abs(real) < exact_max ? static_cast<long long>(real) : 0})
    if (const auto low = static_cast<std::uint32_t>(x);
        low <= UINT16_MAX && is_wanted(static_cast<std::uint16_t>(low)))
      return static_cast<std::uint16_t>(low);
  return std::nullopt;
}

/// Looks at each `type` with a value after it. A comment can hide any value,
/// so it counts as a command.
found_type any_type_in(const std::string& text, const type_filter& is_wanted) {
  constexpr std::string_view name = "type";
  for (auto at = text.find(name); at != text.npos; at = text.find(name, at)) {
    at = text.find_first_not_of("\"':=>", at + name.size());
    if (at == text.npos)
      break;
    if (text[at] == '/' || text[at] == '#')
      return wire::command_payload_type;
    if (const auto res = type_in_number(&text[at], is_wanted))
      return res;
  }
  return std::nullopt;
}

/// Looks only at the members `type` of the outermost object.
class outer_type_listener final : public wire::json_listener {
public:
  explicit outer_type_listener(const type_filter& is_wanted)
      : is_wanted_(is_wanted) {
    // nop
  }

  found_type found() const {
    return found_;
  }

  bool number(std::string_view digits) override {
    return text(digits);
  }

  bool text(std::string_view x) override {
    if (at_type_ && !found_)
      found_ = type_in_number(visible_ascii_of(x).c_str(), is_wanted_);
    return true;
  }

  bool begin_object() override {
    at_type_ = false;
    ++depth_;
    return true;
  }

  bool begin_array() override {
    return begin_object();
  }

  bool name(std::string_view x) override {
    at_type_ = depth_ == 1 && visible_ascii_of(x) == "type";
    return true;
  }

  bool end() override {
    --depth_;
    return true;
  }

private:
  const type_filter& is_wanted_;
  std::size_t depth_ = 0;
  bool at_type_ = false;
  found_type found_;
};

/// True if the payload begins with a brace or with a comment.
bool may_be_object(std::string_view payload) {
  const auto* const first = std::ranges::find_if(
    payload, [](unsigned char c) { return is_visible_ascii(c); });
  return first != payload.end()
         && (*first == '{' || *first == '/' || *first == '#');
}

} // namespace

found_type find_lenient_type(std::string_view payload,
                             const type_filter& is_wanted) {
  if (!may_be_object(payload))
    return std::nullopt;
  const auto text = visible_ascii_of(payload);
  // The search is faster than the parser, and ends it for most payloads.
  const auto any
    = text.find('{') == text.npos ? std::nullopt : any_type_in(text, is_wanted);
  if (!any)
    return std::nullopt;
  outer_type_listener outer{is_wanted};
  return wire::read_json(payload, outer).is == wire::json_extent::verdict::good
           ? outer.found()
           : any;
}

} // namespace jindou::moderation
