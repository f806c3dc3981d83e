#include "apps/move/json_values.hpp"

#include <nlohmann/json.hpp>

#include <curl/curl.h>
#include <memory>

namespace jindou::moving {

const json& field(const json& x, const char* name) {
  static const json none;
  auto i = x.find(name);
  return i == x.end() ? none : *i;
}

std::string text_in(const json& x, const char* name) {
  auto& value = field(x, name);
  return value.is_string() ? value.get<std::string>() : std::string{};
}

std::uint64_t number_in(const json& x, const char* name) {
  auto& value = field(x, name);
  return value.is_number_unsigned() ? value.get<std::uint64_t>() : 0;
}

uid_set uids_in(const json& xs) {
  uid_set res;
  for (auto& x : xs)
    res.insert(x.is_string() ? x.get<std::string>() : text_in(x, "uid"));
  // Drop blank uids. v2 stores them, but jindou ignores them.
  std::erase_if(res, [](const std::string& uid) {
    return uid.find_first_not_of(" \t\r\n\v\f") == std::string::npos;
  });
  return res;
}

channel_key channel_in(const json& x) {
  return {static_cast<std::uint8_t>(number_in(x, "channel_type")),
          text_in(x, "channel_id")};
}

json json_of(const channel_key& x) {
  return {{"channel_id", x.id}, {"channel_type", x.type}};
}

std::string query_of(const channel_key& x) {
  return "?channel_id=" + percent_encoded(x.id)
         + "&channel_type=" + std::to_string(x.type);
}

std::string name_of(const channel_key& x) {
  return x.id.substr(0, 200) + " (type " + std::to_string(x.type) + ")";
}

std::string percent_encoded(const std::string& text) {
  std::unique_ptr<char, void (*)(void*)> res{
    curl_easy_escape(nullptr, text.data(), static_cast<int>(text.size())),
    curl_free};
  return res ? res.get() : "";
}

} // namespace jindou::moving
