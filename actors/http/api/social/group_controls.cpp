#include "actors/http/api/routes.hpp"
#include "actors/http/api/social/social_actions.hpp"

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

json_response freeze_group(http_call& call, command::group_freeze x) {
  const auto done
    = co_await change_group(call, x.channel, event_type::channel_update, x);
  if (done)
    co_return ok_json();
  if (done.error() == errc::unsupported)
    co_return not_allowed("only a group that exists can be frozen");
  co_return social_failure(call, done.error());
}

json_response switch_finality(http_call& call, command::finality_put x) {
  const auto done
    = co_await change_group(call, x.channel, event_type::channel_update, x);
  if (done)
    co_return ok_json();
  if (done.error() == errc::unsupported)
    co_return not_allowed("only a group that exists can have final messages");
  co_return social_failure(call, done.error());
}

json_response label_group(http_call& call, channel_key group,
                          std::string labels) {
  command::any put = command::labels_put{group, std::move(labels)};
  co_return co_await propose_change(call, data_owner::channel(group),
                                    std::move(put));
}

json_response switch_alerts(http_call& call, command::alerts_put x) {
  const auto owner = data_owner::channel(x.channel);
  co_return co_await propose_change(call, owner, std::move(x));
}

prepared<group_settings_request> classify_settings(http_call& call,
                                                   group_settings_request x) {
  if (call.caller.is_user() && x.flags.open.has_value())
    call.action = policy::action::set_open;
  co_return x;
}

json_response put_group_settings(http_call& call,
                                 group_settings_request request) {
  auto& x = request.flags;
  x.by = acting_user(call);
  if (x.open.value_or(false) && call.options.config->client_api.closed_on)
    co_return no_open_groups();
  const auto has_rules = request.rules != keyed::chosen_rules{};
  result<std::string, api_error> done = ok_json();
  if (request.final_messages.has_value())
    done = co_await switch_finality(call, {x.channel, *request.final_messages});
  if (done && request.alert_observers.has_value())
    done = co_await switch_alerts(call, {x.channel, *request.alert_observers});
  if (done && request.labels)
    done = co_await label_group(call, x.channel, *request.labels);
  if (done && request.frozen)
    done = co_await freeze_group(call, {x.channel, *request.frozen});
  if (done && has_rules)
    done = co_await propose_change(
      call, data_owner::channel(x.channel),
      command::group_rules_put{x.channel, request.rules});
  const auto has_others = request.labels || request.frozen.has_value()
                          || request.alert_observers.has_value() || has_rules
                          || request.final_messages.has_value();
  if (!done || (has_others && !x.read_only && !x.open))
    co_return done;
  co_return co_await control_group(call, x.channel, event_type::channel_update,
                                   x);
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
  static constexpr user_field group_settings_fields[]{
    {"channel_id"}, {"channel_type"}, {"read_only"}, {"open"}};
  static constexpr route rows[]{
    route::write("/channel/silence", steps<parse_group_silence, silence_member>)
      .coded()
      .for_users(policy::action::silence, silence_fields),
    route::write("/channel/settings",
                 prepared_steps<parse_group_settings, classify_settings,
                                put_group_settings>)
      .coded()
      .for_users(policy::action::set_read_only, group_settings_fields),
    route::write("/channel/join",
                 prepared_steps<parse_group_join, attempt_join, join_group>)
      .coded()
      .for_users(policy::action::join, channel_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
