#include "actors/http/api/json/sorted_json.hpp"

#include "actors/basics/json/json_tree.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <optional>

namespace jindou::actors::http {

namespace {

/// `parse_object` limits the depth.
void append_sorted_json(std::string& out, json_node& x) {
  using kind = json_node::kind;
  if (x.is == kind::text) {
    wire::append_json_string(out, x.text);
    return;
  }
  const auto is_object = x.is == kind::object;
  if (!is_object && x.is != kind::array) {
    out += x.is == kind::null ? std::string_view{"null"} : x.text;
    return;
  }
  if (is_object)
    std::ranges::sort(x.items, {}, &json_node::name);
  out += is_object ? '{' : '[';
  for (auto& item : x.items) {
    if (&item != x.items.data())
      out += ',';
    if (is_object) {
      wire::append_json_string(out, item.name);
      out += ':';
    }
    append_sorted_json(out, item);
  }
  out += is_object ? '}' : ']';
}

} // namespace

std::string sorted_json(std::string_view text) {
  // The parser would give all invalid bytes the same meaning.
  auto root = wire::is_valid_utf8(text) ? parse_object(text) : std::nullopt;
  if (!root)
    return std::string{text};
  std::string res;
  append_sorted_json(res, *root);
  return res;
}

bool is_same_json(std::string_view x, std::string_view y) {
  return x == y || sorted_json(x) == sorted_json(y);
}

} // namespace jindou::actors::http
