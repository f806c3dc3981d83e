#include "apps/shell/value_text.hpp"

#include "messages/system/numbers.hpp"
#include "messages/system/time.hpp"
#include "messages/wire/json/json_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cwchar>
#include <utility>

namespace jindou::shell {

namespace {

using actors::inspection::kind;

/// Parses `text` as a number. Returns false if it is not a number.
bool read(std::string_view text, double& to) {
  const auto x = parse_number<double>(text);
  to = x.value_or(to);
  return x.has_value();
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

/// The ranges of code points that a terminal shows as nothing or as a blank:
/// Unicode's Default_Ignorable_Code_Point, the other spaces and separators, the
/// annotation marks and the empty Braille pattern.
constexpr std::pair<unsigned, unsigned> invisible_ranges[]{
  {0xa0, 0xa0},      {0xad, 0xad},     {0x34f, 0x34f},     {0x61c, 0x61c},
  {0x115f, 0x1160},  {0x1680, 0x1680}, {0x17b4, 0x17b5},   {0x180b, 0x180f},
  {0x2000, 0x200f},  {0x2028, 0x202f}, {0x205f, 0x206f},   {0x2800, 0x2800},
  {0x3000, 0x3000},  {0x3164, 0x3164}, {0xfe00, 0xfe0f},   {0xfeff, 0xfeff},
  {0xffa0, 0xffa0},  {0xfff0, 0xfffb}, {0x1bca0, 0x1bca3}, {0x1d173, 0x1d17a},
  {0xe0000, 0xe0fff}};

/// Returns one UTF-8 character or invalid byte, or an escape sequence for it.
std::string visible_letter(std::string_view letter) {
  unsigned code = static_cast<unsigned char>(letter[0]);
  if (letter.size() > 1)
    code &= 0x7fU >> letter.size();
  for (const auto c : letter.substr(1))
    code = (code << 6) | (static_cast<unsigned char>(c) & 0x3fU);
  // U+0080 to U+009F are also control characters for terminals.
  if (code < 0x20 || (code >= 0x7f && (code < 0xa0 || letter.size() == 1)))
    return fmt::format("\\x{:02x}", code);
  for (const auto& [first, last] : invisible_ranges)
    if (code >= first && code <= last)
      return fmt::format("\\u{{{:x}}}", code);
  return std::string{letter};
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
    return timestamp_text(static_cast<std::int64_t>(x));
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
  return is == kind::time ? timestamp_text(static_cast<std::int64_t>(x))
                          : std::string{text};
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
  while (!text.empty()) {
    const auto size = std::max<std::size_t>(wire::utf8_size(text), 1);
    // A blank at the end would look like the padding of its column.
    res += text == " " ? "\\x20" : visible_letter(text.substr(0, size));
    text.remove_prefix(size);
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
