#include "actors/chat/files/transfers/byte_range.hpp"

#include "messages/system/numbers.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <optional>

namespace jindou::actors::http {

namespace {

/// A number that is too large is beyond the end of every file.
std::optional<std::uint64_t> range_position_of(std::string_view digits) {
  if (digits.empty()
      || digits.find_first_not_of("0123456789") != std::string_view::npos)
    return std::nullopt;
  return parse_number<std::uint64_t>(digits).value_or(UINT64_MAX);
}

} // namespace

byte_range range_of(std::string_view header, std::uint64_t file_size) {
  constexpr std::string_view unit = "bytes=";
  const byte_range whole{200, 0, file_size};
  const byte_range missing{416, 0, 0};
  const auto dash = header.find('-');
  if (dash == std::string_view::npos
      || lower_case(header.substr(0, unit.size())) != unit)
    return whole;
  const auto before = header.substr(unit.size(), dash - unit.size());
  const auto after = header.substr(dash + 1);
  const auto first = range_position_of(before);
  const auto last = range_position_of(after);
  if (before.empty() && last) {
    const auto size = std::min(*last, file_size);
    return size == 0 ? missing : byte_range{206, file_size - size, size};
  }
  if (!first || (!after.empty() && (!last || *last < *first)))
    return whole;
  if (*first >= file_size)
    return missing;
  const auto end = std::min(last.value_or(UINT64_MAX), file_size - 1) + 1;
  return {206, *first, end - *first};
}

} // namespace jindou::actors::http
