#include "messages/policy/number_ranges.hpp"

#include "messages/system/numbers.hpp"

#include <algorithm>
#include <optional>

namespace jindou::moderation {

namespace {

struct listed_range {
  std::uint32_t first = 0;
  std::uint32_t last = 0;
};

std::optional<std::uint32_t> listed_number(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return parse_number<std::uint32_t>(
    text.substr(0, text.find_last_not_of(' ') + 1));
}

/// Removes the first entry from `list`. Returns nothing if it is malformed.
std::optional<listed_range> take_listed_range(std::string_view& list) {
  const auto entry = list.substr(0, list.find(','));
  list.remove_prefix(std::min(entry.size() + 1, list.size()));
  const auto dash = entry.find('-');
  const auto first = listed_number(entry.substr(0, dash));
  const auto last = dash == std::string_view::npos
                      ? first
                      : listed_number(entry.substr(dash + 1));
  if (!first || !last || *first > *last)
    return std::nullopt;
  return listed_range{*first, *last};
}

} // namespace

bool is_number_list(std::string_view list, std::uint32_t most) {
  while (!list.empty())
    if (const auto one = take_listed_range(list); !one || one->last > most)
      return false;
  return true;
}

bool lists_number(std::string_view list, std::uint32_t x) {
  while (!list.empty())
    if (const auto one = take_listed_range(list);
        one && one->first <= x && x <= one->last)
      return true;
  return false;
}

} // namespace jindou::moderation
