#pragma once

#include "messages/limits.hpp"

#include <string>

namespace jindou::actors {

/// Returns the greatest storable name that sorts before `name`. So a page of a
/// sorted list that starts after the result starts with `name`, if it is there.
/// Shape: `name` is not empty and has no NUL.
inline std::string name_before(std::string name) {
  // The id of a one-to-one chat has two names and a separator.
  constexpr auto longest = 2 * limits::name_bytes_max + 1;
  if (--name.back() == '\0')
    name.pop_back();
  else
    name.append(longest, '\xff');
  return name;
}

} // namespace jindou::actors
