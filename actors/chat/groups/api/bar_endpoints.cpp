#include "actors/chat/groups/api/line_writes.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/audience.hpp"

#include <utility>

// The calls that keep a user out of a public group, and list such users.

namespace jindou::actors::http {

namespace {

using keyed::barred_row;

channel_key parse_barring_group(json_fields& x) {
  auto res = read_channel(x);
  x.refuse_if(res.type != channel_type::group, "channel_type must be 2");
  x.refuse_if(is_blank(res.id) || is_command_channel(res.id),
              "channel_id must not be empty, or end in ____cmd");
  return res;
}

command::bar_put parse_bar(json_fields& x) {
  command::bar_put res{
    parse_barring_group(x), {}, needed_name(x, "member_uid")};
  const auto barred = read_setting(x, "barred");
  x.refuse_if(!barred, "field barred is needed");
  res.barred = barred.value_or(false);
  return res;
}

/// Before `upgrade finalize`, a bar has no author, and only this node checks.
command::any command_for_bar(const http_call& call, const command::bar_put& x) {
  if (call.is_upgraded())
    return x;
  if (x.barred)
    return keyed::put_row(barred_row{x.channel, x.uid});
  return keyed::drop_rows<barred_row>(x.channel, x.uid);
}

/// A member must also be removed, which needs a further right.
waiting<result<void, api_error>> need_barrable(http_call& call,
                                               const command::bar_put& x,
                                               const member_facts& target) {
  if (!is_public_group(x.channel, target.flags))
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

json_response remove_barred_member(http_call& call, const command::bar_put& x) {
  if (call.caller.is_user()) {
    command::group_remove removal{x.channel, x.by, {x.uid}};
    co_return co_await remove_from_group(call, std::move(removal));
  }
  channel_order order{x.channel, event_type::subscriber_remove, {}, {}};
  order.commands.emplace_back(
    command::members_remove{x.channel, command::list::subscriber, {x.uid}});
  CO_TRY(co_await carry_out_with_lines(call, std::move(order)));
  co_return ok_json();
}

/// The bar comes first, so that a removed member never watches.
json_response put_bar(http_call& call, command::bar_put x) {
  x.by = acting_user(call);
  const auto owner = data_owner::channel(x.channel);
  call.note_change(owner);
  if (!x.barred)
    co_return co_await propose_change(call, owner, command_for_bar(call, x));
  CO_TRY(target, co_await read_member_facts(call, x.channel, x.uid));
  CO_TRY(co_await need_barrable(call, x, target));
  const auto done
    = co_await propose_change(call, owner, command_for_bar(call, x),
                              "a group can bar at most 1000 users");
  if (!done)
    co_return done;
  // Somebody can have added the user before the bar. Now nobody can.
  CO_TRY(now, co_await read_member_facts(call, x.channel, x.uid));
  if (!now.subscribed)
    co_return done;
  co_return co_await remove_barred_member(call, x);
}

json_response list_bars(http_call& call, channel_key group) {
  fetch_sanctions query{std::move(group)};
  const auto all = co_await call.read(std::move(query));
  CO_TRY(all);
  const auto uids_with = [&all](policy::sanction kind, bool only_back_end) {
    std::vector<std::string_view> res;
    for (const auto& x : *all)
      if (x.sanction.kind == kind && (x.sanction.by_back_end || !only_back_end))
        res.push_back(x.uid);
    return json_array(res, json_text);
  };
  using policy::sanction;
  co_return json_object{}
    .json("barred", uids_with(sanction::bar, false))
    .json("silenced", uids_with(sanction::silence, false))
    .json("barred_by_back_end", uids_with(sanction::bar, true))
    .json("silenced_by_back_end", uids_with(sanction::silence, true))
    .end();
}

} // namespace

std::span<const route> bar_routes() {
  static constexpr user_field bar_fields[]{
    {"channel_id"}, {"channel_type"}, {"member_uid"}, {"barred"}};
  static constexpr route rows[]{
    route::write("/channel/bar", steps<parse_bar, put_bar>)
      .coded()
      .for_users(policy::action::silence, bar_fields)
      .failures(social_failure),
    route::read("/channel/bars", steps<parse_barring_group, list_bars>)
      .coded()
      .for_users(policy::action::silence, channel_fields)
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
