#pragma once

#include "actors/sessions/close_texts.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "actors/sessions/rules/device_policy.hpp"

#include <chrono>
#include <cstdint>
#include <string>

/// The rules for kicking sessions, used on every node of a cluster. The texts
/// are the same as in v2. A session whose access has ended is closed at once.
namespace jindou::actors {

/// How long a kicked client is still served before its connection is closed.
constexpr std::chrono::seconds kick_linger{2};

/// Returns the request that closes the connection `old`, because it conflicts
/// with a later login of the same user.
inline kick_request kick_for_login(const std::string& uid, connection_id old,
                                   device_policy::fate fate) {
  if (fate == device_policy::fate::replace)
    return {uid, old, {}, wire::reason::unknown, {}, kick_linger};
  return {uid,
          old,
          {},
          wire::reason::connect_kick,
          std::string{close_texts::other_device},
          kick_linger};
}

/// Returns the request that closes the sessions of a master device whose token
/// was replaced. A new token means that the user logs in on another device.
/// The sessions of the device with a new device token stay.
inline kick_request kick_for_token(const std::string& uid, std::uint8_t flag,
                                   const std::string& device_id = {}) {
  return {.uid = uid,
          .flag = flag,
          .text = std::string{close_texts::token_replaced},
          .device_id = device_id,
          .is_new_token = true};
}

/// Returns the request that closes the sessions with a JWT. They get no
/// DISCONNECT, so those that have a valid token return.
inline kick_request kick_for_revocation(const std::string& uid) {
  return {.uid = uid,
          .why = wire::reason::unknown,
          .text = std::string{close_texts::jwt_revoked}};
}

} // namespace jindou::actors
