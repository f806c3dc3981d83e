#include "actors/http/webhooks/verdicts.hpp"

#include "messages/basics/hex.hpp"
#include "messages/wire/json_reader.hpp"

#include <array>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

struct verdict_list final : wire::json_listener {
  bool truth(bool x) override {
    found.push_back(x ? errc::none : errc::vetoed);
    return open;
  }

  bool begin_array() override {
    return !std::exchange(open, true);
  }

  // clang-format off
  bool end() override { return true; }
  bool null() override { return false; }
  bool number(std::string_view) override { return false; }
  bool text(std::string_view) override { return false; }
  bool begin_object() override { return false; }
  bool name(std::string_view) override { return false; }
  // clang-format on

  std::vector<errc> found;
  bool open = false;
};

/// Converts JSON from UTF-16. Other characters than ASCII are valid only in
/// strings, so they become escapes, which the JSON parser decodes.
std::string json_of_utf16(std::string_view text, bool big_endian) {
  std::string res;
  for (; text.size() >= 2; text.remove_prefix(2)) {
    const std::array unit{text[big_endian ? 0 : 1], text[big_endian ? 1 : 0]};
    if (unit[0] == 0 && (unit[1] & 0x80) == 0)
      res += unit[1];
    else
      res.append("\\u").append(hex_of(std::as_bytes(std::span{unit})));
  }
  return res;
}

} // namespace

std::string json_of_body(std::string_view body) {
  if (body.starts_with("\xfe\xff") || body.starts_with("\xff\xfe"))
    return json_of_utf16(body.substr(2), body.starts_with('\xfe'));
  // PHP sends one mark for each included file that begins with one, and also
  // the white space around its tags.
  for (;;) {
    auto at = body.find_first_not_of(" \t\r\n");
    if (at == body.npos || !body.substr(at).starts_with("\xef\xbb\xbf"))
      return std::string{body};
    body.remove_prefix(at + 3);
  }
}

std::optional<std::vector<errc>> read_verdicts(std::string_view body,
                                               std::size_t count) {
  verdict_list list;
  if (wire::read_json(json_of_body(body), list).is
        != wire::json_extent::verdict::good
      || list.found.size() != count)
    return std::nullopt;
  return std::move(list.found);
}

} // namespace jindou::actors::webhooks
