#pragma once

#include "actors/basics/http_client/response.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <functional>
#include <string>
#include <string_view>

/// The requests that a node sends to its back end: event notifications and
/// queries.
namespace jindou::actors::webhooks {

/// The kinds of request to the back end. A hook is enabled if it has an
/// address.
enum class hook : std::uint8_t {
  notify,
  /// The `notify` event for channels of type 11 (agent), if they have their own
  /// address.
  agent,
  offline,
  online_status,
  edited,
  deleted,
  channel_changed,
  report_created,
  veto,
  data_source,
  /// The provider `webhook` of the pushes to devices. Its log position serves
  /// all providers.
  push,
  /// The reminders of unread messages.
  unread,
  poll_closed,
  /// The end of a streamed message.
  finished,
  /// Each login and each end of a session, with its device and its cause.
  session_status,
  /// The veto in the form of WuKongIM v3.
  before_send,
};
constexpr std::size_t hook_count = 16;

constexpr std::size_t index_of(hook x) {
  return static_cast<std::size_t>(x);
}

/// Returns the name of a hook. Never change these names: they are used in logs,
/// in metrics, and in the keys of the stored log positions.
constexpr std::string_view name_of(hook x) {
  constexpr std::array<std::string_view, hook_count> names{
    "msg.notify",        "agent.notify",   "msg.offline",
    "user.onlinestatus", "msg.edited",     "msg.deleted",
    "channel.changed",   "report.created", "msg.veto",
    "getSystemUIDs",     "msg.push",       "msg.unread",
    "poll.closed",       "msg.finished",   "user.session.status",
    "msg.before_send"};
  return names[index_of(x)];
}

/// True for the hooks that read their events by change number.
constexpr bool reports_changes(hook x) {
  return x == hook::edited || x == hook::deleted || x == hook::channel_changed
         || x == hook::report_created || x == hook::poll_closed
         || x == hook::finished;
}

/// Returns the bit of a hook in `member_profile::webhooks`. It is 0 for the
/// hooks that every member calls for itself. Peers exchange these bits, so
/// never change them.
constexpr std::uint8_t profile_bit_of(hook x) {
  // The byte is full, except for the bit of a hook that needs none. So the
  // members do not compare `poll_closed` and `finished`.
  if (x == hook::unread)
    return 1U << index_of(hook::online_status);
  const auto by_leader = x < hook::veto && x != hook::online_status;
  return by_leader ? static_cast<std::uint8_t>(1U << index_of(x)) : 0;
}

using outbound::response;
using outbound::response_fun;

/// Posts a body to the address of a hook. The callback is called exactly once,
/// within the timeout, and never before this function returns.
using post_fun = std::function<void(hook, std::string, response_fun)>;

/// Logs an exception of a task on the thread of the HTTP client.
void report_exception(const std::exception& e);

} // namespace jindou::actors::webhooks
