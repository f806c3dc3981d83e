#include "actors/http/webhooks/presence/status_texts.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/pools/session.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

namespace jindou::actors::webhooks {

std::string online_status_suffix(const status_entry& x) {
  const auto& device = x.change.device;
  return fmt::format("-{}-{:d}-{}-{}-{}", device.flag, x.change.online,
                     shown_connection_id(device.connection), x.of_flag,
                     x.total);
}

std::string session_status_json(const status_entry& x, std::int64_t now_ms) {
  const auto& change = x.change;
  http::json_object res;
  res.text("uid", change.uid)
    .number("device_flag", change.device.flag)
    .text("device_id", change.device_id)
    .number("session_id", shown_connection_id(change.device.connection))
    .number("node_id", change.device.node())
    .json("online", change.online ? "true" : "false")
    .number("device_online_count", x.of_flag)
    .number("total_online_count", x.total);
  if (!change.online) {
    const auto end = change.end != nullptr ? *change.end : session_end{};
    const auto reason = close_reason_of(end.cause);
    res.text("close_reason", reason);
    if (reason == "kicked" && end.why != wire::reason::unknown)
      res.number("reason_code", std::to_underlying(end.why));
    if (reason == "kicked" && !end.text.empty())
      res.text("reason", end.text);
  }
  return res.number("timestamp_ms", now_ms).end();
}

std::string_view close_reason_of(std::string_view cause) {
  constexpr std::pair<std::string_view, std::string_view> reasons[]{
    {"", "server_stop"},
    {"closed_by_client", "peer_closed"},
    {"connection_lost", "peer_closed"},
    {"idle_timeout", "idle_timeout"},
    {"jwt_expired", "policy_violation"},
    {"jwt_revoked", "policy_violation"},
    {"low_memory", "maintenance"},
    {"node_isolated", "maintenance"},
    {"node_stopping", "server_stop"},
    {"other_device", "replaced"},
    {"protocol_error", "protocol_error"},
    {"push_lost", "maintenance"},
    {"same_device", "replaced"},
    {"slow_reader", "policy_violation"},
  };
  for (const auto& [own, reason] : reasons)
    if (cause == own)
      return reason;
  return "kicked";
}

} // namespace jindou::actors::webhooks
