#pragma once

#include "messages/basics/channel_flags.hpp"
#include "messages/chat/users/erasure_job.hpp"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

/// A *kept ban* is the ban or the send ban of a user who was erased. It is the
/// control value `banned/KEY` or `muted/KEY` in the user's Raft group, where
/// KEY is `erasure_key`. `fetch_user` reports it as its flag. The first needs
/// feature level 4 and the second 10, because earlier releases ignore them.
namespace jindou {

constexpr std::array<std::uint32_t, 2> kept_ban_flags{
  command::channel_flags::ban, command::channel_flags::send_ban};

/// Returns the name of the control value for one of `kept_ban_flags`.
inline std::string kept_ban_name(std::string_view uid, std::uint32_t flag) {
  return (flag == command::channel_flags::ban ? "banned/" : "muted/")
         + erasure_key(uid);
}

} // namespace jindou
