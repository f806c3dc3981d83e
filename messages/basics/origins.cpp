#include "messages/basics/origins.hpp"

#include <algorithm>

namespace jindou {

namespace {

/// Removes the first entry from `list`, and returns it without spaces.
std::string_view take_origin(std::string_view& list) {
  auto res = list.substr(0, list.find(','));
  list.remove_prefix(std::min(list.size(), res.size() + 1));
  res.remove_prefix(std::min(res.size(), res.find_first_not_of(' ')));
  return res.substr(0, res.find_last_not_of(' ') + 1);
}

/// Browsers send an origin in lower case. Apps have schemes of their own, such
/// as `capacitor://localhost`.
bool is_web_origin(std::string_view x) {
  constexpr std::string_view separator = "://";
  constexpr std::string_view allowed
    = "abcdefghijklmnopqrstuvwxyz0123456789+-._:[]";
  const auto is_part = [allowed](std::string_view part) {
    return !part.empty()
           && part.find_first_not_of(allowed) == std::string_view::npos;
  };
  const auto at = x.find(separator);
  return at != std::string_view::npos && is_part(x.substr(0, at))
         && is_part(x.substr(at + separator.size()));
}

} // namespace

std::vector<std::string_view> entries_of_list(std::string_view list) {
  std::vector<std::string_view> res;
  while (!list.empty())
    res.push_back(take_origin(list));
  return res;
}

std::optional<std::string_view> first_invalid_origin(std::string_view list) {
  if (list == "*")
    return std::nullopt;
  while (!list.empty())
    if (const auto x = take_origin(list); !is_web_origin(x))
      return x;
  return std::nullopt;
}

std::string_view allowed_origin(std::string_view list,
                                std::string_view origin) {
  if (list == "*")
    return list;
  while (!list.empty())
    if (const auto x = take_origin(list); x == origin)
      return x;
  return {};
}

} // namespace jindou
