#include "actors/chat/groups/api/group_request.hpp"
#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/chat/users/kept_bans.hpp"
#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>
#include <vector>

// Changes single flags of a channel. A field of /channel/info would be unsafe:
// a node of an earlier release would ignore it, and clear the other flags.

namespace jindou::actors::http {

namespace {

namespace flags = command::channel_flags;

/// The flags that all types of channels have, and `public_read`.
constexpr flags::group_flag changeable_flags[]{
  {"ban", flags::ban},
  {"send_ban", flags::send_ban},
  {"disband", flags::disband},
  {"large", flags::large},
  {"allow_stranger", flags::allow_stranger},
  *std::ranges::find(flags::group_flags, flags::public_read,
                     &flags::group_flag::bit),
};

std::uint32_t bit_in(const channel_key& channel, const flags::group_flag& x) {
  return x.bit == flags::send_ban ? send_ban_flag_of(channel) : x.bit;
}

group_request parse_flag_changes(json_fields& x) {
  group_request res{in_stored_order(read_named_channel(x))};
  const auto& key = res.channel;
  x.refuse_if(is_command_channel(key.id), "channel_id must not end in ____cmd");
  for (const auto& one : changeable_flags)
    if (const auto on = read_setting(x, one.name))
      (*on ? res.flags_on : res.flags_off) |= bit_in(key, one);
  x.refuse_if((res.flags_on & flags::switches) != 0
                && key.type != channel_type::data
                && key.type != channel_type::group,
              "public_read needs channel_type 2 (group) or 7 (data)");
  return res;
}

/// It also writes a flag that does not change, because that clears its mark.
/// Only a group has an entry for several commands. In another channel, the
/// flags go on first, so that a failure lifts no ban without its replacement.
result<std::vector<command::any>> commands_for(const group_request& x) {
  std::vector<command::any> res;
  constexpr auto plain = ~(flags::switches | flags::chat_send_ban);
  if ((x.flags_on & flags::chat_send_ban) != 0)
    res.emplace_back(command::send_ban_put{x.channel, true});
  if (const auto on = x.flags_on & plain; on != 0)
    res.emplace_back(command::flag_put{x.channel, on, true});
  if (const auto off = x.flags_off & plain; off != 0)
    res.emplace_back(command::flag_put{x.channel, off, false});
  if ((x.flags_off & flags::chat_send_ban) != 0)
    res.emplace_back(command::send_ban_put{x.channel, false});
  if (const auto mask = (x.flags_on | x.flags_off) & flags::switches; mask != 0)
    res.emplace_back(command::flags_put{x.channel, mask, x.flags_on & mask});
  if (res.size() < 2 || x.channel.type != channel_type::group)
    return res;
  TRY(entry, command::with_steps({x.channel}, res));
  return std::vector<command::any>{std::move(entry)};
}

/// Returns the flags after the change.
waiting<result<std::uint32_t>> change_flags(http_call& call,
                                            const group_request& x) {
  const auto& channel = x.channel;
  const auto is_user = channel.type == channel_type::person;
  CO_TRY(commands, commands_for(x));
  if (is_user && x.flags_off != 0)
    CO_TRY(co_await lift_kept_bans(call, channel.id, x.flags_off));
  channel_order order{
    channel, event_type::channel_update, std::move(commands), {}};
  auto done = co_await carry_out(call, std::move(order));
  if (done && is_user && (x.flags_on & flags::ban) != 0)
    done = co_await end_banned_sessions(call, channel.id);
  CO_TRY(done);
  CO_TRY(view, co_await fetch_view(call, channel));
  result<std::uint32_t> kept = 0U;
  if (is_user)
    kept = co_await read_kept_bans(call, channel.id);
  CO_TRY(kept);
  co_return view.flags | *kept;
}

json_response put_flags(http_call& call, group_request x) {
  if (auto why
      = objection_to_flags(*call.options.config, x.channel, x.flags_on))
    co_return *std::move(why);
  if (!call.is_upgraded()) {
    if ((x.flags_on & flags::chat_send_ban) != 0)
      co_return error_of(errc::needs_upgrade);
    x.flags_off &= ~flags::chat_send_ban; // No chat has it yet.
  }
  CO_TRY(after, co_await change_flags(call, x));
  json_object res;
  for (const auto& one : changeable_flags)
    res.number(one.name, (after & bit_in(x.channel, one)) != 0 ? 1 : 0);
  co_return ok_with(res.end());
}

} // namespace

std::span<const route> flag_routes() {
  static constexpr route rows[]{
    route::write("/channel/flags", steps<parse_flag_changes, put_flags>)
      .coded(),
  };
  return rows;
}

} // namespace jindou::actors::http
