#include "actors/inspection/request.hpp"

#include "messages/system/numbers.hpp"

#include <algorithm>
#include <array>
#include <optional>

namespace jindou::actors::inspection {

namespace {

constexpr std::size_t words_max = 64;

/// The options that every command accepts.
constexpr std::array<option, 2> general_options{{
  {"limit", option::type::number, 1, rows_max, "Maximum number of rows"},
  {"sort", option::type::text, 1, 40, "Column to sort by"},
}};

std::optional<std::int64_t> whole_number(std::string_view text) {
  const auto x = parse_number<std::int64_t>(text);
  return x >= 0 ? x : std::nullopt;
}

/// Parses a duration such as `500ms`, `60s`, `5m` or `1h` into nanoseconds.
std::optional<std::int64_t> nanoseconds_of(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, std::int64_t>, 4> units{{
    {"ms", 1'000'000},
    {"s", 1'000'000'000},
    {"m", 60'000'000'000},
    {"h", 3'600'000'000'000},
  }};
  auto unit = text.find_first_not_of("0123456789");
  if (unit == text.npos)
    return std::nullopt;
  auto amount = whole_number(text.substr(0, unit));
  for (auto& [name, ns] : units)
    if (text.substr(unit) == name && amount && *amount <= INT64_MAX / ns)
      return *amount * ns;
  return std::nullopt;
}

std::string bound(const option& x, std::int64_t value) {
  if (x.is != option::type::time)
    return std::to_string(value);
  constexpr std::int64_t s = 1'000'000'000;
  return value % s == 0 ? std::to_string(value / s) + "s"
                        : std::to_string(value / 1'000'000) + "ms";
}

/// Checks `text` as the value of option `x`. Returns an error message, or an
/// empty string if the value is valid.
std::string fault_of(const option& x, const std::string& text) {
  std::optional<std::int64_t> value;
  std::string wanted = "a whole number";
  if (x.is == option::type::number) {
    value = whole_number(text);
  } else if (x.is == option::type::time) {
    value = nanoseconds_of(text);
    wanted = "a duration (such as 60s or 5m)";
  } else {
    value = static_cast<std::int64_t>(text.size());
    wanted = "a string with a length";
  }
  if (value && *value >= x.min && *value <= x.max)
    return {};
  return "--" + std::string{x.name} + " must be " + wanted + " from "
         + bound(x, x.min) + " to " + bound(x, x.max);
}

const option* find(std::span<const option> all, std::string_view name) {
  auto i = std::find_if(all.begin(), all.end(),
                        [&](auto& x) { return x.name == name; });
  return i == all.end() ? nullptr : &*i;
}

/// Checks an option and adds it to the request `to`. Returns an error message,
/// or an empty string on success.
std::string take(const std::string& name, const std::string& text,
                 std::span<const option> known, request& to) {
  auto* found = find(general_options, name);
  if (found == nullptr)
    found = find(known, name);
  if (found == nullptr)
    return "unknown option --" + name.substr(0, 40);
  if (auto fault = fault_of(*found, text); !fault.empty())
    return fault;
  return to.options.emplace(name, text).second
           ? std::string{}
           : "--" + name + " is given twice";
}

} // namespace

std::int64_t request::number(std::string_view name,
                             std::int64_t otherwise) const {
  auto i = options.find(name);
  return i == options.end() ? otherwise
                            : whole_number(i->second).value_or(otherwise);
}

std::chrono::nanoseconds
request::time(std::string_view name, std::chrono::nanoseconds otherwise) const {
  auto i = options.find(name);
  return i == options.end()
           ? otherwise
           : std::chrono::nanoseconds{nanoseconds_of(i->second).value_or(0)};
}

result<std::vector<std::string>, std::string> words_of(std::string_view line) {
  std::vector<std::string> words;
  char quote = 0;
  bool open = false; // True while the loop is inside a word.
  for (auto c : line) {
    auto blank = c == ' ' || c == '\t' || c == '\r' || c == '\n';
    if (quote == 0 && blank) {
      open = false;
      continue;
    }
    if (!std::exchange(open, true))
      words.emplace_back();
    if (quote == 0 && (c == '"' || c == '\''))
      quote = c;
    else if (c == quote)
      quote = 0;
    else
      words.back() += c;
  }
  if (quote != 0)
    return std::string{"a quote is not closed"};
  if (words.size() > words_max)
    return "the command has more than " + std::to_string(words_max) + " words";
  return words;
}

std::string quoted_word(std::string_view word) {
  std::string res = "\"";
  for (auto c : word)
    res += c == '"' ? R"("'"'")" : std::string(1, c);
  return res + '"';
}

result<request, std::string> read_request(std::span<const std::string> words,
                                          std::span<const option> known) {
  request res;
  for (auto i = words.begin(); i != words.end(); ++i) {
    if (!i->starts_with("--")) {
      res.arguments.push_back(*i);
      continue;
    }
    if (*i == "--") {
      res.arguments.insert(res.arguments.end(), i + 1, words.end());
      break;
    }
    auto equals = i->find('=');
    auto name = i->substr(2, equals == i->npos ? equals : equals - 2);
    if (equals == i->npos && ++i == words.end())
      return "--" + name + " needs a value";
    auto text = equals == i->npos ? *i : i->substr(equals + 1);
    if (auto fault = take(name, text, known, res); !fault.empty())
      return fault;
  }
  res.limit = static_cast<std::size_t>(res.number("limit", 20));
  if (auto i = res.options.find("sort"); i != res.options.end())
    res.sort = i->second;
  return res;
}

} // namespace jindou::actors::inspection
