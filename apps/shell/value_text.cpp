#include "apps/shell/value_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <array>
#include <charconv>
#include <cmath>
#include <ctime>
#include <cwchar>
#include <utility>

namespace jindou::shell {

namespace {

using actors::inspection::kind;

/// Parses `text` as a number. Returns false if it is not a number.
bool read(std::string_view text, double& to) {
  auto end = text.data() + text.size();
  return std::from_chars(text.data(), end, to).ptr == end && !text.empty();
}

/// Inserts thousands separators: `1204.5` becomes `1,204.5`.
std::string with_commas(std::string text) {
  auto end = text.find('.');
  if (end == text.npos)
    end = text.size();
  auto first = text.starts_with('-') ? 1U : 0U;
  for (auto i = end; i > first + 3;)
    text.insert(i -= 3, ",");
  return text;
}

/// Formats `x` with about three significant digits, and without trailing zeros
/// after the decimal point.
std::string short_number(double x) {
  auto text = x >= 100  ? fmt::format("{:.0f}", x)
              : x >= 10 ? fmt::format("{:.1f}", x)
                        : fmt::format("{:.2f}", x);
  if (text.find('.') != text.npos) {
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.')
      text.pop_back();
  }
  return text;
}

std::string bytes(double x) {
  constexpr std::array units{"B", "KiB", "MiB", "GiB", "TiB"};
  std::size_t i = 0;
  for (; x >= 1'000 && i + 1 < units.size(); ++i)
    x /= 1'024;
  return short_number(x) + " " + units[i];
}

/// Formats a duration of a minute or more with at most two units, such as `3 h
/// 5 min`.
std::string long_duration(std::int64_t seconds) {
  constexpr std::array<std::pair<std::int64_t, const char*>, 4> units{
    {{86'400, "d"}, {3'600, "h"}, {60, "min"}, {1, "s"}}};
  for (std::size_t i = 0; i + 1 < units.size(); ++i) {
    auto [size, name] = units[i];
    if (seconds < size)
      continue;
    auto [next_size, next_name] = units[i + 1];
    auto rest = seconds % size / next_size;
    auto res = fmt::format("{} {}", seconds / size, name);
    return rest == 0 ? res : res + fmt::format(" {} {}", rest, next_name);
  }
  return fmt::format("{} s", seconds);
}

std::string duration(double ns) {
  if (ns >= 60e9)
    return long_duration(static_cast<std::int64_t>(ns / 1e9));
  if (ns >= 1e9)
    return short_number(ns / 1e9) + " s";
  if (ns >= 1e6)
    return short_number(ns / 1e6) + " ms";
  return short_number(ns / 1e3) + " µs";
}

/// Formats a Unix time in milliseconds as the log does:
/// `2026-01-31T12:00:00.123Z`.
std::string utc(double ms) {
  auto all = static_cast<std::int64_t>(ms);
  auto seconds = static_cast<std::time_t>(all / 1'000);
  std::tm parts{};
  gmtime_r(&seconds, &parts);
  std::array<char, 32> date{};
  std::strftime(date.data(), date.size(), "%Y-%m-%dT%H:%M:%S", &parts);
  return fmt::format("{}.{:03}Z", date.data(), all % 1'000);
}

} // namespace

std::string for_people(std::string_view text, kind is) {
  double x = 0;
  if (is == kind::text || !read(text, x))
    return harmless(text);
  switch (is) {
  case kind::bytes:
    return bytes(x);
  case kind::duration:
    return duration(x);
  case kind::time:
    return utc(x);
  case kind::percent:
    return short_number(x) + " %";
  default:
    return with_commas(text.find('.') == text.npos ? std::string{text}
                                                   : short_number(x));
  }
}

std::string for_programs(std::string_view text, kind is) {
  double x = 0;
  if (is == kind::text || !read(text, x))
    return std::string{text};
  if (is == kind::duration)
    return fmt::format("{}", std::round(x / 1e3) / 1e3);
  return is == kind::time ? utc(x) : std::string{text};
}

std::string name_with_unit(std::string_view name, kind is) {
  auto unit = is == kind::duration  ? "_ms"
              : is == kind::bytes   ? "_bytes"
              : is == kind::percent ? "_percent"
                                    : "";
  return std::string{name} + unit;
}

std::string harmless(std::string_view text) {
  std::string res;
  for (std::size_t i = 0; i < text.size(); ++i) {
    auto c = static_cast<unsigned char>(text[i]);
    // U+0080 to U+009F are also control characters for terminals.
    auto wide = c == 0xc2 && i + 1 < text.size()
                && static_cast<unsigned char>(text[i + 1]) < 0xa0;
    if (c < 0x20 || c == 0x7f)
      res += fmt::format("\\x{:02x}", c);
    else if (wide)
      res += fmt::format("\\x{:02x}", static_cast<unsigned char>(text[++i]));
    else
      res += text[i];
  }
  return res;
}

std::size_t width_of(const std::string& text) {
  std::size_t res = 0;
  std::mbstate_t state{};
  for (std::size_t i = 0; i < text.size();) {
    wchar_t c = 0;
    // NOLINTNEXTLINE(concurrency-mt-unsafe): the call uses a local state
    auto n = std::mbrtowc(&c, text.data() + i, text.size() - i, &state);
    // Count an invalid byte or a NUL as one column.
    if (n == 0 || n > text.size()) {
      state = {};
      n = 1;
      c = L'?';
    }
    res += static_cast<std::size_t>(std::max(0, wcwidth(c)));
    i += n;
  }
  return res;
}

} // namespace jindou::shell
