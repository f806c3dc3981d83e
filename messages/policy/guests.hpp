#pragma once

#include <cstddef>
#include <string_view>

/// A *guest* only watches the public groups that its JWT names. Pure.
namespace jindou {

/// No user can log in with `#` in the uid, so a guest never is a user.
constexpr std::string_view guest_prefix = "guest#";

/// The most groups in the claim `guest_of`.
constexpr std::size_t guest_groups_max = 20;

constexpr bool is_guest(std::string_view uid) {
  return uid.starts_with(guest_prefix);
}

} // namespace jindou
