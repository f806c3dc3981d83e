#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

/// What a node tells its back end, and what it asks of it.
namespace jindou::actors::webhooks {

/// Each has an address, or is off.
enum class hook : std::uint8_t {
  notify,
  /// `notify` for the channels of agents.
  agent,
  offline,
  online_status,
  veto,
  data_source,
};
constexpr std::size_t hook_count = 6;

constexpr std::size_t index_of(hook x) {
  return static_cast<std::size_t>(x);
}

/// For people, for metrics, and for the positions in the store: never rename.
constexpr std::string_view name_of(hook x) {
  constexpr std::array<std::string_view, hook_count> names{
    "msg.notify",        "agent.notify", "msg.offline",
    "user.onlinestatus", "msg.veto",     "getSystemUIDs"};
  return names[index_of(x)];
}

/// What became of a request.
struct response {
  /// 0: there was no answer.
  unsigned status = 0;
  std::string body = {};
  /// Why there was none; has no word of the other side.
  std::string failure = {};
  /// Too many requests wait: this one was not even tried.
  bool crowded = false;

  /// As in v2, 201 and 204 will not do.
  bool taken() const {
    return status == 200;
  }
};

using response_fun = std::function<void(response)>;

/// Posts a body. The response comes once, in time, never within the call.
using post_fun = std::function<void(hook, std::string, response_fun)>;

} // namespace jindou::actors::webhooks
