#pragma once

#include "messages/options.hpp"

#include <algorithm>
#include <string_view>

namespace jindou {

/// True if `rates.exempt-uids` frees `uid` from the limits for users. Call it
/// each time, because a reload can change the list. Pure.
inline bool is_exempt(const option_values& config, std::string_view uid) {
  for (std::string_view rest = config.rates.exempt_uids; !rest.empty();) {
    auto one = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(one.size() + 1, rest.size()));
    one.remove_prefix(std::min(one.find_first_not_of(' '), one.size()));
    if (!one.empty() && one.substr(0, one.find_last_not_of(' ') + 1) == uid)
      return true;
  }
  return false;
}

} // namespace jindou
