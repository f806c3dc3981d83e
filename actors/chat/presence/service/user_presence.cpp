#include "actors/chat/presence/service/user_presence.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::watching {

user_presence presence_of(std::span<const online_device> devices) {
  if (devices.empty())
    return {};
  const auto rank = [](const online_device& x) {
    return std::pair{x.level != device_level::master, x.flag};
  };
  return {true, std::ranges::min(devices, {}, rank).flag};
}

user_presence with_stored_time(user_presence remembered,
                               const presence_facts& stored,
                               std::int64_t now_s) {
  if (remembered.online)
    return remembered;
  const auto stored_is_newer
    = stored.offline_s > remembered.offline_s && stored.offline_s <= now_s;
  if (stored_is_newer || remembered.offline_s <= stored.erased_s)
    remembered.offline_s = stored.offline_s;
  return remembered;
}

void add_presence(wire::json_object& to, std::string_view uid,
                  const user_presence& x) {
  // The Android SDK reads `all_offline`, and the others read `online`.
  to.text("uid", uid)
    .number("online", x.online ? 1 : 0)
    .number("all_offline", x.online ? 0 : 1)
    .number("main_device_flag", x.main_device_flag)
    .number("last_offline", x.offline_s);
}

} // namespace jindou::actors::watching
