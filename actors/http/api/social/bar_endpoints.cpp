#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/social/line_writes.hpp"
#include "actors/http/api/social/social_actions.hpp"
#include "actors/node_api/groups/social_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/users/audience.hpp"

#include <utility>

// The calls that keep a user out of a public group, and list such users.

namespace jindou::actors::http {

namespace {

using keyed::barred_row;

struct bar_request {
  barred_row row;
  bool barred = false;
};

channel_key parse_barring_group(json_fields& x) {
  auto res = read_channel(x);
  x.refuse_if(res.type != channel_type::group, "channel_type must be 2");
  x.refuse_if(is_blank(res.id) || is_command_channel(res.id),
              "channel_id must not be empty, or end in ____cmd");
  return res;
}

bar_request parse_bar(json_fields& x) {
  bar_request res{{parse_barring_group(x), needed_name(x, "member_uid")}};
  const auto barred = read_setting(x, "barred");
  x.refuse_if(!barred, "field barred is needed");
  res.barred = barred.value_or(false);
  return res;
}

/// The rules of a silence say whom a user may bar. A member must also be
/// removed, which needs a further right.
waiting<result<void, api_error>> need_barrable(http_call& call,
                                               const bar_request& x,
                                               const member_facts& target) {
  if (!is_public_group(x.row.channel, target.flags))
    co_return not_allowed("only a group with public_read can bar a user");
  if (call.caller.is_manager())
    co_return result<void, api_error>{};
  if (const auto e = may_silence(call.access.facts.member, target, true);
      e != errc::none)
    co_return social_failure(call, e);
  if (target.subscribed)
    co_return co_await need_right(call, policy::action::remove_members);
  co_return result<void, api_error>{};
}

json_response remove_barred_member(http_call& call, const barred_row& x) {
  if (call.caller.is_user()) {
    command::group_remove removal{x.channel, acting_user(call), {x.uid}};
    co_return co_await remove_from_group(call, std::move(removal));
  }
  channel_order order{x.channel, event_type::subscriber_remove, {}, {}};
  order.commands.emplace_back(
    command::members_remove{x.channel, command::list::subscriber, {x.uid}});
  if (const auto done = co_await carry_out_with_lines(call, std::move(order));
      !done)
    co_return social_failure(call, done.error());
  co_return ok_json();
}

/// The row comes first, so that a removed member never watches.
json_response put_bar(http_call& call, bar_request x) {
  const auto& [group, uid] = x.row;
  const auto owner = data_owner::channel(group);
  call.note_change(owner);
  if (!x.barred)
    co_return co_await propose_change(call, owner,
                                      keyed::drop_rows<barred_row>(group, uid));
  const auto target = co_await read_member_facts(call, group, uid);
  if (!target)
    co_return social_failure(call, target.error());
  if (auto allowed = co_await need_barrable(call, x, *target); !allowed)
    co_return allowed.error();
  const auto done = co_await propose_change(
    call, owner, keyed::put_row(x.row), "a group can bar at most 1000 users");
  if (!done || !target->subscribed)
    co_return done;
  co_return co_await remove_barred_member(call, x.row);
}

json_response list_bars(http_call& call, channel_key group) {
  auto barred = co_await call.read(
    keyed::query_rows(keyed::rows_with<barred_row>(group)));
  if (!barred)
    co_return social_failure(call, barred.error());
  fetch_members query{
    group, command::list::deny, {}, command::group_silence::silenced_max, {}};
  const auto silenced = co_await call.read(std::move(query));
  if (!silenced)
    co_return social_failure(call, silenced.error());
  co_return json_object{}
    .array("barred", keyed::rows_as<barred_row>(*std::move(barred)),
           [](const barred_row& x) { return json_text(x.uid); })
    .json("silenced", uids_json(*silenced))
    .end();
}

} // namespace

std::span<const route> bar_routes() {
  static constexpr user_field bar_fields[]{
    {"channel_id"}, {"channel_type"}, {"member_uid"}, {"barred"}};
  static constexpr route rows[]{
    route::write("/channel/bar", steps<parse_bar, put_bar>)
      .coded()
      .for_users(policy::action::silence, bar_fields),
    route::read("/channel/bars", steps<parse_barring_group, list_bars>)
      .coded()
      .for_users(policy::action::silence, channel_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
