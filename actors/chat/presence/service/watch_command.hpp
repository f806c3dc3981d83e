#pragma once

#include "actors/chat/presence/service/user_presence.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

/// The payloads of the command `watchPresence` and of the notice
/// `onlineStatus`. Pure.
namespace jindou::actors::watching {

/// The maximum number of entries in one command.
constexpr std::size_t watch_entries_max = 200;

/// For each watched uid, the channels that may allow the watch. They have the
/// ids that the watcher gave them.
using watch_list = std::map<std::string, std::vector<channel_key>>;

/// Parses the payload of a message to the system account.
/// Errors: `errc::unsupported` if it is not the command `watchPresence`, and
///         `errc::forbidden_payload` if its list is malformed or too long.
result<watch_list> parse_watch_command(std::string_view payload);

/// Returns how much a list counts toward `client-api.watches-max`. An entry
/// counts once, and once more for each 256 bytes of its ids.
std::size_t weight_of(const watch_list& x);

/// Returns the channel of an entry with its stored id.
channel_key watched_channel(const channel_key& named, std::string_view watcher);

/// Returns the payload of `onlineStatus`. `named` is the channel of the entry.
std::string online_status_payload(const channel_key& named,
                                  std::string_view uid, const user_presence& x);

} // namespace jindou::actors::watching
