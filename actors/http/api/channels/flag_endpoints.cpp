#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/kept_bans.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"

// Changes single flags of a channel. A field of /channel/info would be unsafe:
// a node of an earlier release would ignore it, and clear the other flags.

namespace jindou::actors::http {

namespace {

struct named_channel_flag {
  std::string_view name;
  std::uint32_t bit;
};

constexpr named_channel_flag changeable_flags[]{
  {"ban", command::channel_flags::ban},
  {"send_ban", command::channel_flags::send_ban},
  {"disband", command::channel_flags::disband},
  {"large", command::channel_flags::large},
  {"allow_stranger", command::channel_flags::allow_stranger},
  {"public_read", command::channel_flags::public_read},
};

struct flag_changes {
  channel_order order;
  /// The flag `ban`, if the channel is a user.
  bool bans_user = false;
  std::uint32_t cleared_of_user = 0;
};

flag_changes parse_flag_changes(json_fields& x) {
  const auto key = read_channel(x);
  x.refuse_if(is_blank(key.id), "channel_id must not be empty");
  x.refuse_if(key.type == 0, "channel_type must not be 0");
  x.refuse_if(is_command_channel(key.id), "channel_id must not end in ____cmd");
  flag_changes res{{key, event_type::channel_update, {}, {}}};
  command::flags_put switches{key};
  for (const auto& [name, bit] : changeable_flags) {
    const auto on = read_setting(x, name);
    if (on && (bit & command::channel_flags::switches) == 0) {
      res.order.commands.emplace_back(command::flag_put{key, bit, *on});
    } else if (on) {
      switches.mask |= bit;
      switches.values |= *on ? bit : 0;
    }
  }
  x.refuse_if(x.flag("public_read") && key.type != channel_type::data,
              "public_read needs channel_type 7 (data)");
  if (switches.mask != 0)
    res.order.commands.emplace_back(std::move(switches));
  if (key.type != channel_type::person)
    return res;
  res.bans_user = x.flag("ban");
  for (const auto& [name, bit] : changeable_flags)
    res.cleared_of_user |= x.optional_flag(name) == false ? bit : 0;
  return res;
}

/// Returns the flags after the change.
waiting<result<std::uint32_t>> change_flags(http_call& call, flag_changes x) {
  const auto channel = x.order.channel;
  if (x.cleared_of_user != 0)
    if (const auto lifted
        = co_await lift_kept_bans(call, channel.id, x.cleared_of_user);
        !lifted)
      co_return lifted.error();
  auto done = co_await carry_out(call, std::move(x.order));
  if (done && x.bans_user)
    done = co_await end_banned_sessions(call, channel.id);
  if (!done)
    co_return done.error();
  const auto view = co_await fetch_view(call, channel);
  if (!view)
    co_return view.error();
  result<std::uint32_t> kept = 0U;
  if (channel.type == channel_type::person)
    kept = co_await read_kept_bans(call, channel.id);
  if (!kept)
    co_return kept.error();
  co_return view->flags | *kept;
}

std::string channel_flags_json(std::uint32_t flags) {
  json_object res;
  for (const auto& [name, bit] : changeable_flags)
    res.number(name, (flags & bit) != 0 ? 1 : 0);
  return ok_with(res.end());
}

} // namespace

std::span<const route> flag_routes() {
  static constexpr route rows[]{
    route::write("/channel/flags",
                 steps<parse_flag_changes, change_flags, channel_flags_json>)
      .coded(),
  };
  return rows;
}

} // namespace jindou::actors::http
