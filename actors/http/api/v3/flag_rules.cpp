#include "actors/http/api/v3/flag_rules.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

bool changes_list(const command::any& x) {
  return std::holds_alternative<command::members_add>(x)
         || std::holds_alternative<command::members_clear>(x);
}

/// Returns the flags that keep their stored values.
std::uint32_t kept_flags_of(const channel_request& x, dialect speaks) {
  using namespace command::channel_flags;
  const auto& put = std::get<command::channel_put>(x.order.commands.front());
  auto res = x.omitted_bans;
  if (has_rule(speaks, dialect_rule::omitted_ban_is_lifted))
    res &= ~ban;
  if (has_rule(speaks, dialect_rule::omitted_send_ban_is_lifted))
    res &= ~send_ban;
  if (has_rule(speaks, dialect_rule::disband_is_final))
    res |= disband & ~put.flags;
  if (has_rule(speaks, dialect_rule::send_ban_names_pair)
      && is_own_channel_of_user(put.channel))
    res |= send_ban;
  return res;
}

} // namespace

result<channel_order, api_error>
order_in_dialect(channel_request x, dialect speaks, bool is_upgraded) {
  using command::channel_flags::send_ban;
  auto& put = std::get<command::channel_put>(x.order.commands.front());
  const command::send_ban_put ban{put.channel, (put.flags & send_ban) != 0};
  const auto of_user = is_own_channel_of_user(put.channel);
  if (ban.on && of_user && has_rule(speaks, dialect_rule::send_ban_names_pair))
    return invalid_request("with channel_type 1, send_ban needs the id of a "
                           "pair, such as ann@ben. Use /user/send_ban");
  x.omitted_bans = kept_flags_of(x, speaks);
  if (of_user || (x.omitted_bans & send_ban) != 0
      || !has_rule(speaks, dialect_rule::send_ban_field_bans_groups))
    return keeping_omitted_bans(std::move(x));
  if (ban.on && !is_upgraded)
    return error_of(errc::needs_upgrade);
  put.flags &= ~send_ban;
  auto res = keeping_omitted_bans(std::move(x));
  // The ban begins before the other flags change, and ends after that.
  auto& all = res.commands;
  if (is_upgraded)
    all.emplace(ban.on ? all.begin() : std::ranges::find_if(all, changes_list),
                ban);
  return res;
}

} // namespace jindou::actors::http
