#include "actors/http/api/guards/login_uid_rule.hpp"

#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/dialects.hpp"

#include <algorithm>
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
  if (!res.uid.empty()
      && !x.text("channel_id", limits::http_body_bytes_max).empty())
    res.channel = read_removable_channel(x);
  return res;
}

result<claimed_reader, api_error> claimed_reader_of(const http_request& x) {
  if (x.method != "GET")
    return parse_body(parse_claimed_reader, x.body);
  auto uid = query_value(x.query, "login_uid").value_or("");
  if (uid.empty())
    return claimed_reader{};
  TRY(channel, parse_channel_query(x.query));
  return claimed_reader{std::move(uid), std::move(channel)};
}

/// Every handler checks a one-to-one chat, and an id that names only the peer
/// gives a chat of the user.
bool is_checked_by_handler(const channel_key& x) {
  return x.type == channel_type::person
         || (has_two_ends(x) && !split_channel_id(x.id));
}

bool has_read_rule(const http_call& call, const channel_key& x) {
  return has_rule(*call.options.config, dialect_rule::reads_check_only_groups)
           ? x.type == channel_type::group
           : !is_checked_by_handler(x);
}

/// v2 responds to a read of an unused group with an empty result. An unused id
/// of notes does not count, so that no response shows whether notes exist.
waiting<result<bool>> is_unused_in_v2(http_call& call, channel_key x) {
  if (!has_rule(*call.options.config, dialect_rule::reads_check_only_groups)
      || !ticket_of_notes(x).empty())
    co_return false;
  CO_TRY(facts, co_await read_member_facts(call, x, {}));
  if (facts.member_count != 0)
    co_return result<bool>{false};
  CO_TRY(view, co_await fetch_view(call, std::move(x)));
  co_return result<bool>{view.last_seq == 0};
}

/// Returns the error that rejects the call, if the user may not read.
waiting<std::optional<api_error>> objection_to_reader(const route& row,
                                                      http_call& call) {
  CO_TRY(x, claimed_reader_of(call.request));
  if (x.channel.id.empty())
    co_return std::nullopt;
  std::vector one{x.channel};
  const auto allowed = co_await allowed_for_reader(call, x.uid, std::move(one));
  if (!allowed)
    co_return error_of(allowed.error(), call.options.node);
  if (allowed->front())
    co_return std::nullopt;
  if (row.users && policy::admits_watchers(row.users->action)
      && co_await need_watch_access(call, x.uid, x.channel))
    co_return std::nullopt;
  if (!has_rule(*call.options.config, dialect_rule::reads_have_v3_checks))
    call.errors = error_form::coded;
  co_return not_accessible();
}

/// A failure of the node says nothing about a channel. Neither does a request
/// that names no valid one, and its handler has the better error for that.
bool can_reveal(const api_error& x, const http_request& request) {
  return x.status < 500 && claimed_reader_of(request);
}

/// A read is checked after its handler, so that the response has nothing from
/// after a removal. An error is checked too, because it can show whether a
/// message exists.
waiting<api_result> run_checked_for_reader(const route& row, http_call& call) {
  if (row.writes)
    if (auto why = co_await objection_to_reader(row, call))
      co_return *std::move(why);
  auto res = co_await row.run(call);
  if (!row.writes && (res || can_reveal(res.error(), call.request)))
    if (auto why = co_await objection_to_reader(row, call))
      co_return *std::move(why);
  co_return res;
}

} // namespace

std::string claimed_uid_of(const http_request& x) {
  const auto reader = claimed_reader_of(x);
  return reader ? reader->uid : std::string{};
}

result<std::string> floored_reader(http_call& call) {
  if (!has_rule(*call.options.config, dialect_rule::history_has_floor))
    return std::string{};
  if (!call.claimed_uid) {
    const auto reader = claimed_reader_of(call.request);
    if (!reader)
      return errc::invalid_argument;
    call.claimed_uid = reader->uid == well_known::system_uid ? "" : reader->uid;
  }
  return *call.claimed_uid;
}

waiting<result<bool>> is_system_reader(http_call& call, std::string uid) {
  CO_TRY(account, co_await read_member_facts(call, system_accounts::kept_in(),
                                             std::move(uid)));
  co_return result<bool>{account.allowed};
}

waiting<result<bool>> may_read_history(http_call& call, std::string uid,
                                       channel_key channel) {
  std::vector one{channel};
  CO_TRY(allowed, co_await allowed_for_reader(call, uid, std::move(one)));
  if (allowed.front())
    co_return true;
  const auto watches
    = co_await need_watch_access(call, std::move(uid), std::move(channel));
  if (!watches && watches.error() != errc::not_subscribed)
    co_return watches.error();
  co_return static_cast<bool>(watches);
}

waiting<result<std::vector<bool>>>
allowed_for_reader(http_call& call, std::string uid,
                   std::vector<channel_key> all) {
  std::vector res(all.size(), true);
  if (uid.empty() || uid == well_known::system_uid)
    co_return res;
  std::vector<std::size_t> asked;
  std::vector<channel_key> channels;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (has_read_rule(call, all[i])) {
      asked.push_back(i);
      channels.push_back(all[i]);
    }
  CO_TRY(readable,
         co_await readable_among(call, uid, command::conversation_kind::chat,
                                 std::move(channels)));
  if (std::ranges::count(readable, false) == 0)
    co_return res;
  CO_TRY(reads_all, co_await is_system_reader(call, uid));
  for (std::size_t n = 0; n < asked.size() && !reads_all; ++n) {
    if (readable[n])
      continue;
    CO_TRY(unused, co_await is_unused_in_v2(call, all[asked[n]]));
    res[asked[n]] = unused;
  }
  co_return res;
}

waiting<api_result> run_with_read_rule(const route& row, http_call& call) {
  return row.names_reader ? run_checked_for_reader(row, call) : row.run(call);
}

} // namespace jindou::actors::http
