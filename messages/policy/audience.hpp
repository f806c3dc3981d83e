#pragma once

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/ids.hpp"

#include <cstdint>

/// The kinds of groups that have many viewers. Pure.
namespace jindou {

/// True if users can watch the channel as a group, without being members.
inline bool is_public_group(const channel_key& x, std::uint32_t flags) {
  using namespace command::channel_flags;
  return x.type == channel_type::group
         && (flags & (public_read | notes)) == public_read;
}

/// True for a *crowd*, whose viewers are too many to call the node after each
/// change. So the node sends them the data itself.
inline bool is_crowd(const channel_key& x, std::uint32_t flags,
                     std::uint64_t members) {
  constexpr std::uint64_t small_group_members_max = 1'000;
  return is_public_group(x, flags)
         || (x.type == channel_type::group
             && members > small_group_members_max);
}

} // namespace jindou
