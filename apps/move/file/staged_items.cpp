#include "apps/move/file/staged_items.hpp"

#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

namespace jindou::moving {

bool item_stage::mark(std::string_view key, stage_mark what) {
  auto& all = marks_[std::hash<std::string_view>{}(key)];
  const auto bit = static_cast<std::uint8_t>(what);
  return (std::exchange(all, static_cast<std::uint8_t>(all | bit)) & bit) == 0;
}

bool item_stage::has_mark(std::string_view key, stage_mark what) const {
  const auto i = marks_.find(std::hash<std::string_view>{}(key));
  return i != marks_.end()
         && (i->second & static_cast<std::uint8_t>(what)) != 0;
}

std::uint64_t item_stage::count(std::string_view prefix) {
  std::uint64_t res = 0;
  each(prefix, [&res](auto, auto) { ++res; });
  return res;
}

std::string stage_key(stage_kind kind,
                      std::initializer_list<std::string_view> parts) {
  std::string res(1, static_cast<char>(kind));
  for (const auto x : parts)
    res.append(x).push_back('\0');
  return res;
}

std::string sortable(std::uint64_t x) {
  return fmt::format("{:012x}", x);
}

void pack_field(std::string& to, std::uint64_t x) {
  to.append(std::to_string(x)).push_back(' ');
}

void pack_field(std::string& to, const std::string& x) {
  pack_field(to, x.size());
  to += x;
}

void pack_field(std::string& to, const std::vector<std::string>& x) {
  pack_field(to, x.size());
  for (const auto& one : x)
    pack_field(to, one);
}

void unpack_field(std::string_view& from, std::uint64_t& x) {
  x = take_leading_number<std::uint64_t>(from).value_or(0);
  from.remove_prefix(from.empty() ? 0 : 1);
}

void unpack_field(std::string_view& from, bool& x) {
  std::uint64_t number = 0;
  unpack_field(from, number);
  x = number != 0;
}

void unpack_field(std::string_view& from, std::string& x) {
  std::uint64_t size = 0;
  unpack_field(from, size);
  x = from.substr(0, size);
  from.remove_prefix(x.size());
}

void unpack_field(std::string_view& from, std::vector<std::string>& x) {
  std::uint64_t size = 0;
  unpack_field(from, size);
  while (x.size() < size && !from.empty())
    unpack_field(from, x.emplace_back());
}

} // namespace jindou::moving
