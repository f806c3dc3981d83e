#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/http/api/routes.hpp"

#include <utility>

// The calls that decide who may enter a group and who may write in it.

namespace jindou::actors::http {

namespace {

json_response control_group(http_call& call, channel_key group,
                            event_type event, command::any x,
                            std::string_view limit = {}) {
  const auto done = co_await change_group(call, group, event, std::move(x));
  if (!done)
    co_return social_failure(call, done.error(), limit);
  co_return ok_json();
}

json_response silence_member(http_call& call, command::group_silence x) {
  x.by = acting_user(call);
  co_return co_await control_group(call, x.channel, event_type::channel_update,
                                   x, "a group can silence at most 1000 users");
}

prepared<command::group_join> attempt_join(http_call& call,
                                           command::group_join x) {
  call.attempt(policy::action::join, x.uid, x.channel);
  co_return x;
}

json_response join_group(http_call& call, command::group_join x) {
  if (call.access.facts.member.subscribed)
    co_return ok_json();
  const auto limit = full_group_text(call.access.facts.member);
  co_return co_await control_group(call, x.channel, event_type::subscriber_add,
                                   x, limit);
}

} // namespace

json_response disband_group(http_call& call, command::group_disband x) {
  x.by = acting_user(call);
  co_return co_await control_group(call, x.channel, event_type::channel_delete,
                                   x);
}

std::span<const route> group_control_routes() {
  static constexpr user_field silence_fields[]{
    {"channel_id"}, {"channel_type"}, {"member_uid"}, {"silenced"}};
  static constexpr route rows[]{
    route::write("/channel/silence", steps<parse_group_silence, silence_member>)
      .coded()
      .for_users(policy::action::silence, silence_fields),
    route::write("/channel/join",
                 prepared_steps<parse_group_join, attempt_join, join_group>)
      .coded()
      .for_users(policy::action::join, channel_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
