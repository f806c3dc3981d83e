#include "actors/chat/conversations/api/unread_arrival.hpp"
#include "actors/chat/groups/api/channel_requests.hpp"
#include "actors/chat/groups/api/line_writes.hpp"
#include "actors/chat/groups/api/skipped_users.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/v3/flag_rules.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/hash.hpp"

// Channels, their subscribers, their deny and allow lists.

namespace jindou::actors::http {

namespace {

/// Who is banned by the flags of the record is thrown out before the answer.
waiting<result<skipped_users, api_error>> put_channel(http_call& call,
                                                      channel_request x) {
  if (x.order.channel.id.empty()) // as apply would, without an entry
    co_return api_error::from(errc::invalid_argument);
  auto put = std::get<command::channel_put>(x.order.commands.front());
  CO_TRY(order, order_in_dialect(std::move(x), dialect_of(*call.options.config),
                                 call.is_upgraded()));
  CO_TRY(skipped, co_await skip_barred(call, order.channel, order.commands));
  auto done = co_await carry_out_with_roles(call, std::move(order));
  if (done && put.channel.type == channel_type::person
      && (put.flags & command::channel_flags::ban) != 0)
    done = co_await end_banned_sessions(call, put.channel.id);
  if (!done)
    co_return api_error::from(as_error_of_addition(done.error()));
  co_return std::move(skipped);
}

/// For where v2 answers 200 of a channel that is not there.
waiting<result<void>> carry_out_if_found(http_call& call, channel_order order) {
  auto done = co_await carry_out(call, std::move(order));
  if (!done && done.error() == errc::not_found)
    co_return result<void>{};
  co_return done;
}

waiting<result<skipped_users>> add_subscribers(http_call& call,
                                               channel_order order) {
  auto skipped = co_await skip_barred(call, order.channel, order.commands);
  if (!skipped)
    co_return skipped;
  result<void> done;
  if (const auto* x
      = std::get_if<command::members_assign>(&order.commands.back()))
    done = co_await open_unread(call, *x);
  if (done)
    done = co_await carry_out_with_roles(call, std::move(order));
  co_return done ? std::move(skipped) : as_error_of_addition(done.error());
}

auto read_subscriber_list(http_call& call, channel_key channel) {
  return read_members(call, std::move(channel), command::list::subscriber);
}

auto read_allow_list(http_call& call, channel_key channel) {
  return read_members(call, std::move(channel), command::list::allow);
}

waiting<result<std::vector<list_member>, api_error>>
read_list_in_path(http_call& call, std::monostate) {
  auto path = call.request.path;
  auto key = parse_channel_query("channel_id=" + path_value(path, 2)
                                 + "&channel_type=" + path_value(path, 3));
  if (!key)
    co_return key.error();
  auto name = path_value(path, 4);
  auto list = name == "denylist" ? command::list::deny : command::list::allow;
  auto found = co_await read_members(
    call, *key, name == "subscribers" ? command::list::subscriber : list);
  if (!found)
    co_return error_of(found.error(), call.options.node);
  co_return *std::move(found);
}

std::string members_json(const std::vector<list_member>& members) {
  return json_array(members, [](const list_member& x) {
    auto since = time_text(x.since);
    return json_object{}
      .number("id", hash_of_user(x.uid)) // rows have no number of their own
      .text("uid", x.uid)
      .text("created_at", since)
      .text("updated_at", since)
      .end();
  });
}

// A user changes only user groups, with commands that check the role. The
// field `reset` would remove the owner.
constexpr user_field member_change_fields[]{
  {"channel_id"}, {"channel_type"}, {"subscribers", 500}};

constexpr route channel_rows[]{
  route::write("/channel", steps<parse_channel, put_channel, addition_json>),
  route::write("/channel/info",
               steps<parse_channel_flags, put_channel, addition_json>),
  route::write("/channel/delete",
               steps<parse_channel_delete, carry_out_if_found, ok_json>)
    .for_users(policy::action::disband, channel_fields)
    .with_user_handler(steps<parse_group_disband, disband_group>),
  route::write("/channel/subscriber_add",
               steps<parse_subscriber_add, add_subscribers, addition_json>)
    .for_users(policy::action::add_members, member_change_fields)
    .with_user_handler(steps<parse_group_add, add_to_group>)
    .user_failures(social_failure),
  route::write("/channel/subscriber_remove",
               steps<parse_subscriber_remove, carry_out_with_lines, ok_json>)
    .for_users(policy::action::remove_members, member_change_fields)
    .with_user_handler(
      prepared_steps<parse_group_remove, classify_removal, remove_from_group>)
    .user_failures(social_failure),
  route::write("/channel/subscriber_remove_all",
               steps<parse_subscriber_remove_all, carry_out, ok_json>),
  route::read("/channel/subscribers",
              steps<parse_subscriber_list, read_subscriber_list, uids_json>)
    .coded(),
  route::write("/channel/blacklist_add",
               steps<deny_list<parse_list_add>, carry_out, ok_json>),
  route::write("/channel/blacklist_set",
               steps<deny_list<parse_list_set>, carry_out, ok_json>),
  route::write("/channel/blacklist_remove",
               steps<deny_list<parse_list_remove>, carry_out, ok_json>),
  route::write("/channel/blacklist_remove_all",
               steps<deny_list<parse_list_clear>, carry_out, ok_json>),
  route::write("/channel/whitelist_add",
               steps<allow_list<parse_list_add>, carry_out, ok_json>),
  route::write("/channel/whitelist_set",
               steps<allow_list<parse_list_set>, carry_out, ok_json>),
  route::write("/channel/whitelist_remove",
               steps<allow_list<parse_list_remove>, carry_out, ok_json>),
  route::write("/channel/whitelist_remove_all",
               steps<allow_list<parse_list_clear>, carry_out, ok_json>),
  route::get("/channel/whitelist",
             steps<parse_channel_query, read_allow_list, members_json>),
  route::write("/tmpchannel/subscriber_set",
               steps<parse_temp_subscribers, carry_out, ok_json>),
  route::get("/cluster/channels/{channel_id}/{channel_type}/subscribers",
             steps<parse_nothing, read_list_in_path, uids_json>),
  route::get("/cluster/channels/{channel_id}/{channel_type}/denylist",
             steps<parse_nothing, read_list_in_path, uids_json>),
  route::get("/cluster/channels/{channel_id}/{channel_type}/allowlist",
             steps<parse_nothing, read_list_in_path, uids_json>),
};

} // namespace

std::span<const route> channel_routes() {
  return channel_rows;
}

} // namespace jindou::actors::http
