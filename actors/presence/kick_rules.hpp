#pragma once

#include "actors/presence/online_users.hpp"
#include "actors/user/device_policy.hpp"

#include <chrono>
#include <cstdint>
#include <string>

/// How sessions end, on whichever node the cause arises. The words and the
/// times are v2's.
namespace jindou::actors {

/// So long is served who is told to leave.
constexpr std::chrono::seconds kick_linger{2};

/// Of a connection that cannot stay beside a later log-in.
inline kick_request kick_for_login(const std::string& uid, connection_id old,
                                   device_policy::fate fate) {
  if (fate == device_policy::fate::replace)
    return {uid, old, {}, wire::reason::unknown, {}, kick_linger};
  return {
    uid,        old, {}, wire::reason::connect_kick, "login in other device",
    kick_linger};
}

/// Of a master device that has a new token: another device takes over.
inline kick_request kick_for_token(const std::string& uid, std::uint8_t flag) {
  return {.uid = uid,
          .flag = flag,
          .text = "账号在其他设备上登录",
          .linger = std::chrono::seconds{10}};
}

} // namespace jindou::actors
