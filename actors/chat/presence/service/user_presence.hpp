#pragma once

#include "actors/sessions/presence/online_users.hpp"
#include "messages/chat/presence/presence_queries.hpp"
#include "messages/wire/json/json_text.hpp"

#include <cstdint>
#include <span>
#include <string_view>

/// The state of a user that watchers get. Pure.
namespace jindou::actors::watching {

struct user_presence {
  bool online = false;
  /// It is 0 while the user is offline.
  std::uint8_t main_device_flag = 0;
  /// When the user's last connection ended. It is 0 while the user is online,
  /// and if the time is not known. Units: seconds since 1970.
  std::int64_t offline_s = 0;

  bool operator==(const user_presence&) const = default;
};

/// Returns the state of a user with these devices. The main device is a master
/// device if there is one, and among equals that with the lowest flag.
user_presence presence_of(std::span<const online_device> devices);

/// Completes what this node remembers with the stored time. An erasure cancels
/// the remembered time. A stored time in the future, which a wrong clock has
/// written, does not hide a newer one.
/// Units: `now_s` in seconds since 1970.
user_presence with_stored_time(user_presence remembered,
                               const presence_facts& stored,
                               std::int64_t now_s);

/// Adds the members that `onlineStatus` and `/user/presence` have in common.
void add_presence(wire::json_object& to, std::string_view uid,
                  const user_presence& x);

} // namespace jindou::actors::watching
