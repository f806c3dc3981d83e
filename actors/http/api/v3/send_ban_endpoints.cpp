// The send bans of users and chats, with the versions of WuKongIM v3.

#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/users/kept_bans.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/steps.hpp"
#include "actors/http/api/v3/v3_routes.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/dialects.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace jindou::actors::http {

namespace {

struct send_ban_request {
  command::send_ban_put put;
  /// True for the calls below /user.
  bool names_uid = false;
};

send_ban_request request_for_user(std::string uid) {
  return {{{channel_type::person, std::move(uid)}}, true};
}

/// A misspelled `expected_version` would make the call unconditional.
void read_ban_change(json_fields& x, command::send_ban_put& to,
                     std::initializer_list<std::string_view> subject) {
  constexpr std::size_t shown_bytes_max = 64;
  for (const auto& [name, size] : x.members())
    if (name != "send_ban" && name != "expected_version"
        && std::ranges::count(subject, name) == 0)
      x.refuse_if(true, "this call has no field "
                          + std::string{name.substr(0, shown_bytes_max)});
  const auto on = read_setting(x, "send_ban");
  x.refuse_if(!on, "field send_ban must be 0 or 1");
  to.on = on.value_or(false);
  const auto text = x.optional_text("expected_version", SIZE_MAX);
  if (!text)
    return;
  to.expected_version = decimal_in(*text).value_or(to.any_version);
  x.refuse_if(to.expected_version == to.any_version,
              "field expected_version must be a decimal number in a string");
}

send_ban_request parse_user_ban(json_fields& x) {
  auto res = request_for_user(x.name("uid"));
  read_ban_change(x, res.put, {"uid"});
  return res;
}

send_ban_request parse_channel_ban(json_fields& x) {
  send_ban_request res{{in_stored_order(read_stored_channel(x))}};
  read_ban_change(x, res.put, {"channel_id", "channel_type"});
  return res;
}

result<send_ban_request, api_error> parse_user_ban_query(std::string_view x) {
  if (is_ambiguous(x, "uid"))
    return invalid_request("uid must have one value, with valid escapes");
  return request_for_user(query_value(x, "uid").value_or(""));
}

result<send_ban_request, api_error>
parse_channel_ban_query(std::string_view x) {
  TRY(channel, parse_channel_query(x));
  return send_ban_request{{in_stored_order(std::move(channel))}};
}

/// Returns the flags of a user, a pair or a channel that exists.
waiting<result<std::uint32_t, api_error>>
read_flags_for_ban(http_call& call, const send_ban_request& x) {
  const auto& key = x.put.channel;
  const auto is_person = key.type == channel_type::person;
  const auto ends = is_person ? split_channel_id(key.id) : std::nullopt;
  if (key.type == 0 || is_command_channel(key.id))
    co_return invalid_request("the type must not be 0, and the id must not "
                              "end in ____cmd");
  if (ends && !x.names_uid
        ? !is_login_uid(ends->first) || !is_login_uid(ends->second)
        : is_person && !is_login_uid(key.id))
    co_return invalid_request(std::string{uid_rule_text});
  if (is_person && !ends && !x.names_uid
      && has_rule(*call.options.config, dialect_rule::send_ban_names_pair))
    co_return invalid_request("with channel_type 1, channel_id must name a "
                              "pair, such as ann@ben. Use /user/send_ban");
  CO_TRY(view, co_await fetch_view(call, key));
  if (!is_person && (view.flags & command::channel_flags::exists) == 0)
    co_return api_error{404, "channel_not_found", "the channel does not exist"};
  co_return view.flags;
}

/// The row is read after the flag. If it is missing then, nobody has changed
/// the flag in between.
json_response show_send_ban(http_call& call, send_ban_request x) {
  const auto& key = x.put.channel;
  CO_TRY(flags, co_await read_flags_for_ban(call, x));
  CO_TRY(row, co_await call.find<keyed::send_ban_row>(key));
  auto is_banned = row ? row->banned : (flags & send_ban_flag_of(key)) != 0;
  if (!is_banned && is_own_channel_of_user(key)) {
    CO_TRY(kept, co_await read_kept_bans(call, key.id, send_ban_flag_of(key)));
    is_banned = kept != 0;
  }
  auto res
    = x.names_uid ? json_object{}.text("uid", key.id) : channel_json(key);
  res.number("send_ban", is_banned ? 1 : 0)
    .text("send_ban_version", std::to_string(row ? row->version : 0));
  co_return ok_with(res.end());
}

/// The command checks the version too. But a kept ban is lifted before the
/// command, and a restore lists a command in the log as if it had succeeded.
waiting<result<void>> check_ban_version(http_call& call,
                                        command::send_ban_put x) {
  if (x.expected_version == x.any_version)
    co_return result<void>{};
  CO_TRY(row, co_await call.find<keyed::send_ban_row>(x.channel));
  if (x.expected_version != (row ? row->version : 0))
    co_return errc::version_conflict;
  co_return result<void>{};
}

json_response change_send_ban(http_call& call, send_ban_request x) {
  const auto& key = x.put.channel;
  const auto of_user = is_own_channel_of_user(key);
  CO_TRY(flags, co_await read_flags_for_ban(call, x));
  if (!of_user && (flags & command::channel_flags::disband) != 0)
    co_return api_error{409, "channel_disbanded", "the channel is disbanded"};
  CO_TRY(co_await check_ban_version(call, x.put));
  // This comes first, because the command makes the user actors read again.
  if (of_user && !x.put.on)
    CO_TRY(
      co_await lift_kept_bans(call, key.id, command::channel_flags::send_ban));
  channel_order order{key, event_type::channel_update, {}, {}};
  order.commands.emplace_back(x.put);
  CO_TRY(co_await carry_out(call, std::move(order)));
  co_return co_await show_send_ban(call, std::move(x));
}

api_error send_ban_failure(const http_call& call, errc e) {
  if (e == errc::version_conflict)
    return {409, "version_conflict", "the send ban has another version"};
  return node_failure(call, e);
}

} // namespace

std::span<const route> send_ban_routes() {
  static constexpr route rows[]{
    route::get("/user/send_ban", steps<parse_user_ban_query, show_send_ban>)
      .coded(),
    route::write("/user/send_ban", steps<parse_user_ban, change_send_ban>)
      .coded()
      .failures(send_ban_failure),
    route::get("/channel/send_ban",
               steps<parse_channel_ban_query, show_send_ban>)
      .coded(),
    route::write("/channel/send_ban", steps<parse_channel_ban, change_send_ban>)
      .coded()
      .failures(send_ban_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
