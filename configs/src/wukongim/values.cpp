#include "configs/src/wukongim/values.hpp"

#include "configs/src/parsers/scalar.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <utility>

namespace jindou::configs::wk {

namespace {

constexpr std::pair<std::string_view, double> go_time_units[]{
  {"ns", 1},   {"us", 1e3}, {"\u00b5s", 1e3}, {"\u03bcs", 1e3},
  {"ms", 1e6}, {"s", 1e9},  {"m", 60e9},      {"h", 3'600e9}};

/// Parses one number with its unit, and removes both from `left`.
std::optional<double> take_time(std::string_view& left) {
  constexpr std::string_view digits = "0123456789.";
  auto number = left.substr(0, left.find_first_not_of(digits));
  left.remove_prefix(number.size());
  auto name = left.substr(0, left.find_first_of(digits));
  left.remove_prefix(name.size());
  if (const auto count = parse_number<double>(number))
    for (auto [unit, nanoseconds] : go_time_units)
      if (unit == name)
        return *count * nanoseconds;
  return std::nullopt;
}

} // namespace

std::optional<bool> boolean_of(const setting& x) {
  if (x.is == setting::form::yaml_list)
    return std::nullopt;
  for (const auto* word : {"1", "t", "T", "true", "True", "TRUE"})
    if (x.text == word)
      return true;
  for (const auto* word : {"0", "f", "F", "false", "False", "FALSE"})
    if (x.text == word)
      return false;
  auto number = parse_integer(x.text, false);
  if (number && x.is == setting::form::yaml_scalar)
    return *number != 0;
  return std::nullopt;
}

std::optional<std::int64_t> number_of(std::string text) {
  std::erase(text, '_');
  if (auto dot = text.find('.');
      dot != text.npos && text.find_first_not_of('0', dot + 1) == text.npos)
    text.resize(dot);
  return parse_integer(text, false);
}

std::optional<std::int64_t> duration_of(std::string_view text) {
  if (auto bare = number_of(std::string{text}))
    return bare;
  auto negative = text.starts_with('-');
  if (negative || text.starts_with('+'))
    text.remove_prefix(1);
  double sum = 0;
  do {
    auto part = take_time(text);
    if (!part)
      return std::nullopt;
    sum += *part;
  } while (!text.empty());
  if (sum > 9e18)
    return std::nullopt;
  return static_cast<std::int64_t>(negative ? -sum : sum);
}

std::string listen_address(const std::string& text) {
  auto scheme = text.find("://");
  auto x = text.substr(scheme == text.npos ? 0 : scheme + 3);
  if (x.starts_with("localhost:"))
    x.replace(0, x.find(':'), "127.0.0.1");
  return x.starts_with(':') ? "0.0.0.0" + x : x;
}

std::string log_file_in(const std::string& folder) {
  return folder + "/jindou.log";
}

std::vector<std::string> items_of(std::string_view text,
                                  std::string_view more) {
  auto separators = " \t\r\n" + std::string{more};
  std::vector<std::string> res;
  while (!text.empty()) {
    auto item = text.substr(0, text.find_first_of(separators));
    if (!item.empty())
      res.emplace_back(item);
    text.remove_prefix(std::min(item.size() + 1, text.size()));
  }
  return res;
}

} // namespace jindou::configs::wk
