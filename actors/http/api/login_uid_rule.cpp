#include "actors/http/api/login_uid_rule.hpp"

#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/groups/social_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"

#include <optional>
#include <string>
#include <utility>

namespace jindou::actors::http {

namespace {

struct claimed_reader {
  std::string uid;
  /// Its id is empty if the call is for all channels of a type.
  channel_key channel = {};
};

claimed_reader parse_claimed_reader(json_fields& x) {
  claimed_reader res{x.user("login_uid")};
  if (!x.text("channel_id", limits::http_body_bytes_max).empty())
    res.channel = read_removable_channel(x);
  return res;
}

result<claimed_reader, api_error> claimed_reader_of(const http_request& x) {
  if (x.method != "GET")
    return parse_body(parse_claimed_reader, x.body);
  auto channel = parse_channel_query(x.query);
  if (!channel)
    return channel.error();
  return claimed_reader{query_value(x.query, "login_uid").value_or(""),
                        *std::move(channel)};
}

/// Every handler checks a one-to-one chat, and an id that names only the peer
/// gives a chat of the user.
bool is_checked_by_handler(const channel_key& x) {
  return x.type == channel_type::person
         || (has_two_ends(x) && !split_channel_id(x.id));
}

bool has_read_rule(const route& row, const http_call& call) {
  return row.names_reader && !call.options.config->node.v2_rules;
}

/// False if the request cannot have the id of notes, not even with escapes.
/// Most requests are therefore parsed only once.
bool may_name_notes(const http_request& x) {
  const auto text = x.method == "GET" ? x.query : std::string_view{x.body};
  return text.find("notes") != std::string_view::npos
         || text.find_first_of("\\%") != std::string_view::npos;
}

/// Returns the error that rejects the call, if the user may not read.
waiting<std::optional<api_error>> objection_to_reader(const route& row,
                                                      http_call& call) {
  const auto x = claimed_reader_of(call.request);
  const auto has_rule = has_read_rule(row, call);
  if (!x)
    co_return has_rule ? std::optional{x.error()} : std::nullopt;
  const auto is_checked = has_rule && checks_login_uid(call, x->uid)
                          && !x->channel.id.empty()
                          && !is_checked_by_handler(x->channel);
  result<void> access;
  if (is_checked)
    access = co_await need_read_access(call, x->uid, x->channel);
  else
    access = co_await need_access_to_notes(call, x->uid, x->channel);
  if (access)
    co_return std::nullopt;
  if (access.error() != errc::not_subscribed)
    co_return error_of(access.error(), call.options.node);
  call.errors = error_form::coded;
  co_return not_accessible();
}

/// A read is checked after its handler, so that the response has nothing from
/// after a removal.
waiting<api_result> run_checked_for_reader(const route& row, http_call& call) {
  if (row.writes)
    if (auto why = co_await objection_to_reader(row, call))
      co_return *std::move(why);
  auto res = co_await row.handler.with_caller(call);
  if (res && !row.writes)
    if (auto why = co_await objection_to_reader(row, call))
      co_return *std::move(why);
  co_return res;
}

} // namespace

bool checks_login_uid(const http_call& call, std::string_view login_uid) {
  return !call.options.config->node.v2_rules && !login_uid.empty()
         && login_uid != well_known::system_uid;
}

/// An unused id fails too, so that the error does not show whether notes exist.
waiting<result<void>> need_access_to_notes(http_call& call, std::string uid,
                                           channel_key channel) {
  namespace flags = command::channel_flags;
  channel.id = std::string{without_command_suffix(channel.id)};
  if (uid.empty() || uid == well_known::system_uid
      || ticket_of_notes(channel).empty())
    co_return result<void>{};
  const auto facts = co_await read_member_facts(call, std::move(channel), uid);
  if (!facts)
    co_return facts.error();
  // A group of an earlier release can have such an id.
  const auto is_ordinary
    = (facts->flags & flags::notes) == 0
      && ((facts->flags & flags::exists) != 0 || facts->member_count != 0);
  if (facts->subscribed || is_ordinary)
    co_return result<void>{};
  const auto account
    = co_await read_member_facts(call, system_accounts::kept_in(), uid);
  if (!account)
    co_return account.error();
  co_return account->allowed ? result<void>{} : errc::not_subscribed;
}

waiting<api_result> run_with_read_rule(const route& row, http_call& call) {
  const auto may_return_notes
    = (row.names_reader || !row.writes) && may_name_notes(call.request);
  return has_read_rule(row, call) || may_return_notes
           ? run_checked_for_reader(row, call)
           : row.handler.with_caller(call);
}

} // namespace jindou::actors::http
