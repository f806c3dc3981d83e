#include "actors/sessions/presence/evictions.hpp"

#include "actors/basics/log.hpp"
#include "actors/sessions/presence/kick_rules.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/basics/hash.hpp"
#include "messages/chat/users/logout.hpp"
#include "messages/metrics/counter.hpp"

#include <optional>
#include <utility>
#include <variant>

namespace jindou::actors {

namespace {

/// After all sessions were closed, this time must pass before that is done
/// again. Meanwhile the closed sessions leave the session table, so they are
/// not closed and counted twice.
constexpr std::int64_t eviction_interval_ms = 3'000;

kick_request kick_for_logout(const command::devices_log_out& x) {
  return {.uid = x.uid,
          .flag = x.all_flags ? std::nullopt : std::optional{x.flag},
          .why = static_cast<wire::reason>(x.reason_code),
          .text = x.reason,
          .device_id = x.device_id};
}

std::optional<kick_request> kick_for_command(const command::any& x) {
  if (const auto* logout = std::get_if<command::devices_log_out>(&x))
    return kick_for_logout(*logout);
  const auto* own = std::get_if<command::device_token_put>(&x);
  if (own != nullptr && own->level == device_level::master)
    return kick_for_token(own->uid, own->flag, own->device_id);
  auto* device = std::get_if<command::device_put>(&x);
  if (device != nullptr && device->level == device_level::master)
    return device->token.empty()
             ? kick_request{.uid = device->uid, .flag = device->flag}
             : kick_for_token(device->uid, device->flag);
  const auto* user = std::get_if<command::user_put>(&x);
  if (user != nullptr && logs_out_all_flags(*user))
    return kick_request{.uid = user->uid};
  if (user != nullptr && logs_out_jwts(*user))
    return kick_for_revocation(user->uid);
  if (const auto* erased = std::get_if<command::user_drop>(&x))
    return kick_request{.uid = erased->uid};
  if (const auto* flag = std::get_if<command::flag_put>(&x))
    return kick_for_command(flag->applied_to(0));
  auto* put = std::get_if<command::channel_put>(&x);
  if (put != nullptr && put->channel.type == channel_type::person
      && (put->flags & command::channel_flags::ban) != 0)
    return kick_request{.uid = put->channel.id, .why = wire::reason::ban};
  return std::nullopt;
}

} // namespace

evictions::evictions(std::shared_ptr<const session_table> sessions,
                     std::shared_ptr<const cache_validity> node,
                     metrics_ptr stats)
    : sessions_(std::move(sessions)),
      validity_(std::move(node)),
      stats_(std::move(stats)) {
  // nop
}

void evictions::on_applied(const command::any& x) {
  if (auto kick = kick_for_command(x)) {
    ++counts_[hash_of_user(kick->uid) % counts_.size()];
    online_users{sessions_}.kick_here(*kick);
  }
}

std::uint32_t evictions::count_of(std::string_view uid) const {
  return counts_[hash_of_user(uid) % counts_.size()];
}

/// Sessions are closed without a DISCONNECT. Clients treat a DISCONNECT as
/// final, but they reconnect after a plain close.
void evictions::on_tick(std::int64_t steady_ms) {
  if (!missed_commands_.exchange(false)
      && (validity_->serves() || steady_ms < next_walk_ms_))
    return;
  std::uint64_t closed = 0;
  sessions_->for_each([&](const session_ptr& x) {
    x->close(wire::reason::unknown, close_texts::node_isolated, {});
    ++closed;
  });
  if (closed == 0)
    return;
  next_walk_ms_ = steady_ms + eviction_interval_ms;
  stats_->add(counter::sessions_sent_away, closed);
  log().warn(
    "[sessions-sent-away] closed {} sessions because this node is disconnected "
    "from the cluster or lags. The clients can reconnect to another node.",
    closed);
}

} // namespace jindou::actors
