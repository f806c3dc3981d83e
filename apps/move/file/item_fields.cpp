#include "apps/move/file/item_fields.hpp"

#include "messages/limits.hpp"
#include "messages/system/numbers.hpp"
#include "messages/system/time.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::moving {

namespace {

/// Go writes this for a time that is not set.
constexpr std::string_view zero_time_start = "0001-01-01";

/// The node does not store the second 0.
constexpr std::uint64_t earliest_ms = 1'000;

bool has_value(const json& x) {
  if (x.is_string())
    return !x.get_ref<const std::string&>().empty();
  return x.is_boolean() ? x.get<bool>() : !x.empty();
}

} // namespace

std::string in_quotes(std::string_view x) {
  return '"' + shortened(std::string{x}) + '"';
}

const json& item_fields::take(const char* name) {
  read_.emplace_back(name);
  return field(object_, name);
}

void item_fields::reject_if(bool wrong, std::string_view why) {
  if (wrong && good_)
    tally_.reject(at_.line, at_.label + std::string{why});
  good_ = good_ && !wrong;
}

void item_fields::reject_field(const char* name, std::string_view why) {
  reject_if(true, fmt::format("{}.{} {}", kind_, name, why));
}

std::string_view item_fields::text_value(const json& x, const char* name) {
  if (x.is_string())
    return x.get_ref<const std::string&>();
  if (!x.is_null())
    reject_field(name, "must be a string");
  return {};
}

std::string_view item_fields::id_value(const json& x, const char* name) {
  const auto res = text_value(x, name);
  const auto is_control = [](unsigned char c) { return c < ' '; };
  if (res.size() <= limits::name_bytes_max
      && std::ranges::none_of(res, is_control))
    return res;
  reject_field(name, "must have at most 1024 bytes, and no control character");
  return {};
}

const json& item_fields::array(const char* name) {
  static const json none;
  const auto& res = take(name);
  if (res.is_array() || res.is_null())
    return res;
  reject_field(name, "must be an array");
  return none;
}

std::string_view item_fields::text(const char* name) {
  return text_value(take(name), name);
}

std::string_view item_fields::id(const char* name) {
  return id_value(take(name), name);
}

std::string_view item_fields::needed_id(const char* name) {
  const auto res = id(name);
  if (res.empty())
    reject_field(name, "is missing");
  return res;
}

std::vector<std::string> item_fields::ids(const char* name) {
  std::vector<std::string> res;
  for (const auto& x : array(name))
    res.emplace_back(id_value(x, name));
  std::ranges::sort(res);
  res.erase(std::ranges::unique(res).begin(), res.end());
  return res;
}

std::string_view item_fields::address(const char* name) {
  const auto& x = field(object_, name);
  const auto res = x.is_string() ? text_value(x, name) : "";
  const auto is_space = [](unsigned char c) { return c < ' '; };
  if ((!res.starts_with("https://") && !res.starts_with("http://"))
      || std::ranges::any_of(res, is_space))
    return {};
  read_.emplace_back(name);
  return res;
}

std::uint64_t item_fields::time(const char* name, std::uint64_t latest) {
  const auto given = text(name);
  if (given.empty() || given.starts_with(zero_time_start))
    return 0;
  const auto res = parse_moment_with_zone(given).value_or(0);
  if (res >= earliest_ms && res <= latest)
    return res;
  reject_field(name,
               in_quotes(given)
                 + " must be a time from 1970 to 2105 with its zone, such as "
                   "2024-01-31T12:00:00Z");
  return 0;
}

bool item_fields::flag(const char* name) {
  const auto& x = take(name);
  if (x.is_boolean() || x.is_null())
    return x == true;
  if (x != "0" && x != "1")
    reject_field(name, "must be true or false");
  return x == "1";
}

std::string item_fields::rest_of_time(const char* name) const {
  const auto given = text_in(object_, name);
  const auto dot = given.find('.');
  auto digits = dot == std::string::npos ? "" : given.substr(dot + 1);
  digits.resize(
    std::min(digits.find_first_not_of("0123456789"), digits.size()));
  digits.resize(9, '0');
  return digits.substr(3);
}

std::uint64_t item_fields::count(const char* name) {
  read_.emplace_back(name);
  return parse_number<std::uint64_t>(text_in(object_, name)).value_or(0);
}

bool item_fields::has(const char* name) const {
  return !field(object_, name).is_null();
}

item_fields item_fields::object(const char* name) {
  static const auto none = json::object();
  const auto& res = take(name);
  if (!res.is_object() && !res.is_null())
    reject_field(name, "must be an object");
  return {res.is_object() ? res : none, name, at_, tally_};
}

std::vector<item_fields> item_fields::objects(const char* name,
                                              std::string_view kind) {
  std::vector<item_fields> res;
  for (const auto& x : array(name)) {
    if (x.is_object())
      res.emplace_back(x, kind, at_, tally_);
    else
      reject_field(name, "must contain objects");
  }
  return res;
}

void item_fields::count_unread_fields() {
  constexpr std::size_t name_bytes_shown = 64;
  for (auto i = object_.begin(); i != object_.end(); ++i)
    if (std::ranges::find(read_, i.key()) == read_.end() && has_value(*i))
      tally_.leave_out(
        fmt::format("field {}.{}", kind_, i.key().substr(0, name_bytes_shown)));
}

} // namespace jindou::moving
