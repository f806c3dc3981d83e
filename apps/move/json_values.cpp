#include "apps/move/json_values.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/text/percent_encoding.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

namespace jindou::moving {

const json& field(const json& x, const char* name) {
  static const json none;
  auto i = x.find(std::string_view{name});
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

std::string text_of(const json& x) {
  return x.dump(-1, ' ', false, json::error_handler_t::replace);
}

bool is_blank_name(std::string_view name) {
  return name.find_first_not_of(" \t\r\n\v\f") == std::string_view::npos;
}

std::string shortened(const std::string& name) {
  std::size_t end = 200;
  if (name.size() <= end)
    return name;
  // Do not split a UTF-8 character.
  while (end > 0 && (static_cast<unsigned char>(name[end]) & 0xc0U) == 0x80U)
    --end;
  return fmt::format("{}... (CRC-32 {:08x})", name.substr(0, end),
                     crc32_of(name));
}

uid_set uids_in(const json& xs) {
  uid_set res;
  for (auto& x : xs)
    res.insert(x.is_string() ? x.get<std::string>() : text_in(x, "uid"));
  std::erase_if(res, is_blank_name);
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
  return shortened(x.id) + " (type " + std::to_string(x.type) + ")";
}

} // namespace jindou::moving
