#include "configs/src/wukongim/v3/lists.hpp"

#include "configs/src/parsers/scalar.hpp"
#include "messages/text/text_encoding.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <utility>

namespace jindou::configs::wk::v3 {

namespace {

/// Converts each item of a list. `convert` throws for a value of a wrong type.
template <class T>
std::optional<std::vector<T>> items_in(std::string_view json,
                                       T (*convert)(const nlohmann::json&)) {
  try {
    const auto all = nlohmann::json::parse(json);
    std::vector<T> res;
    for (const auto& x : all.get_ref<const nlohmann::json::array_t&>())
      res.push_back(convert(x));
    return res;
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

std::string text_item(const nlohmann::json& x) {
  return without_white_space(x.get_ref<const std::string&>());
}

/// v3 ignores the case of the keys in a list's tables.
listener listener_item(const nlohmann::json& x) {
  listener res;
  for (const auto& [name, value] :
       x.get_ref<const nlohmann::json::object_t&>()) {
    const auto key = lower_case(name);
    if (key == "network")
      res.network = lower_case(text_item(value));
    else if (key == "address")
      res.address = text_item(value);
    else if (key == "protocol")
      res.protocol = lower_case(text_item(value));
    else if (key == "path")
      res.path = text_item(value);
    else if (key == "proxy_protocol_trusted_cidrs")
      for (const auto& network : value)
        res.trusted_proxies.push_back(text_item(network));
    else if (key != "name" && key != "transport")
      res.unknown_keys.push_back(name);
  }
  return res;
}

std::pair<std::int64_t, std::string> member_item(const nlohmann::json& x) {
  std::pair<std::int64_t, std::string> res;
  for (const auto& [name, value] : x.get_ref<const nlohmann::json::object_t&>())
    if (lower_case(name) == "id")
      res.first = value.get<std::int64_t>();
    else if (lower_case(name) == "addr")
      res.second = text_item(value);
  return res;
}

} // namespace

std::optional<std::vector<std::string>> texts_in(std::string_view json) {
  return items_in(json, text_item);
}

std::optional<std::vector<listener>> listeners_in(std::string_view json) {
  return items_in(json, listener_item);
}

std::optional<std::vector<std::string>> members_in(std::string_view json) {
  auto all = items_in(json, member_item);
  if (!all)
    return std::nullopt;
  std::ranges::sort(*all);
  std::vector<std::string> res;
  for (const auto& [id, address] : *all)
    res.push_back(std::to_string(id) + "@" + address);
  return res;
}

} // namespace jindou::configs::wk::v3
