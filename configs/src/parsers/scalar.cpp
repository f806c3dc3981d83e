#include "configs/src/parsers/scalar.hpp"

#include "messages/system/numbers.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace jindou::configs {

namespace {

struct unit {
  std::string_view name;
  std::int64_t factor;
};

constexpr std::int64_t second = 1'000'000'000;

constexpr std::array<unit, 17> time_names{{
  {"ns", 1},
  {"us", 1'000},
  {"ms", 1'000'000},
  {"s", second},
  {"sec", second},
  {"second", second},
  {"seconds", second},
  {"m", 60 * second},
  {"min", 60 * second},
  {"minute", 60 * second},
  {"minutes", 60 * second},
  {"h", 3'600 * second},
  {"hour", 3'600 * second},
  {"hours", 3'600 * second},
  {"d", 86'400 * second},
  {"day", 86'400 * second},
  {"days", 86'400 * second},
}};

constexpr std::array<unit, 14> byte_names{{
  {"", 1},
  {"b", 1},
  {"k", std::int64_t{1} << 10},
  {"kb", std::int64_t{1} << 10},
  {"kib", std::int64_t{1} << 10},
  {"m", std::int64_t{1} << 20},
  {"mb", std::int64_t{1} << 20},
  {"mib", std::int64_t{1} << 20},
  {"g", std::int64_t{1} << 30},
  {"gb", std::int64_t{1} << 30},
  {"gib", std::int64_t{1} << 30},
  {"t", std::int64_t{1} << 40},
  {"tb", std::int64_t{1} << 40},
  {"tib", std::int64_t{1} << 40},
}};

/// Parses a number followed by one of `units`, with an optional space between
/// them. Returns the number multiplied by the unit's factor.
std::optional<std::int64_t> with_unit(std::string_view text,
                                      std::span<const unit> units) {
  auto n = take_leading_number<std::int64_t>(text, 10);
  if (!n)
    return std::nullopt;
  if (text.starts_with(' '))
    text.remove_prefix(1);
  auto name = lower_case(text);
  for (auto& x : units) {
    std::int64_t out = 0;
    if (name == x.name && !__builtin_mul_overflow(*n, x.factor, &out))
      return out;
  }
  return std::nullopt;
}

/// Removes a prefix such as `0x` from `text` and returns the base that it
/// indicates. Returns 10 if there is no prefix.
int take_base(std::string_view& text) {
  constexpr std::array<std::pair<std::string_view, int>, 5> bases{
    {{"0x", 16}, {"0X", 16}, {"0b", 2}, {"0B", 2}, {"0", 8}}};
  for (auto [name, base] : bases)
    if (text.size() > name.size() && text.starts_with(name)) {
      text.remove_prefix(name.size());
      return base;
    }
  return 10;
}

} // namespace

std::string without_white_space(std::string_view text) {
  constexpr auto white = " \t\r\n";
  text.remove_prefix(std::min(text.find_first_not_of(white), text.size()));
  return std::string{text.substr(0, text.find_last_not_of(white) + 1)};
}

std::optional<bool> parse_bool(std::string_view text) {
  auto word = lower_case(text);
  if (word == "true" || word == "yes" || word == "on" || word == "1")
    return true;
  if (word == "false" || word == "no" || word == "off" || word == "0")
    return false;
  return std::nullopt;
}

std::optional<std::int64_t> parse_integer(std::string_view text, bool bytes) {
  auto rest = text;
  auto negative = rest.starts_with('-');
  if (negative || rest.starts_with('+'))
    rest.remove_prefix(1);
  if (rest.starts_with('-'))
    return std::nullopt;
  auto base = take_base(rest);
  if (auto n = take_leading_number<std::int64_t>(rest, base); n && rest.empty())
    return negative ? -*n : *n;
  return bytes ? with_unit(text, byte_names) : std::nullopt;
}

std::optional<std::int64_t> parse_time(std::string_view text) {
  return text == "0" ? std::int64_t{0} : with_unit(text, time_names);
}

} // namespace jindou::configs
