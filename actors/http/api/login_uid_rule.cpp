#include "actors/http/api/login_uid_rule.hpp"

#include "actors/http/api/edits/edit_requests.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/read_access.hpp"
#include "messages/basics/channel_id.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace jindou::actors::http {

namespace {

/// These are checked after the handler, so that a response has nothing from
/// after a removal.
constexpr std::string_view reads_with_login_uid[]{
  "/channel/last_message",
  "/channel/max_message_seq",
  "/channel/messagesync",
  "/channel/receipts",
  "/message",
  "/message/byclientmsgno",
  "/messages",
  "/retention/get",
};

constexpr std::string_view changes_with_login_uid[]{
  "/channel/purge",   "/message/delete", "/message/update",
  "/retention/clear", "/retention/set",
};

struct claimed_reader {
  std::string uid;
  /// Its id is empty if the call is for all channels of a type.
  channel_key channel = {};
};

claimed_reader parse_claimed_reader(json_fields& x) {
  claimed_reader res{x.name("login_uid")};
  if (!x.text("channel_id", limits::http_body_bytes_max).empty())
    res.channel = read_stored_channel(x);
  return res;
}

result<claimed_reader, bad_request> claimed_reader_of(const http_request& x) {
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

/// Returns the response that rejects the call, if the user may not read.
waiting<std::optional<http_answer>> objection_to_reader(http_call& call) {
  const auto x = claimed_reader_of(call.request);
  if (!x)
    co_return failure(x.error().text);
  if (!checks_login_uid(call, x->uid) || x->channel.id.empty()
      || is_checked_by_handler(x->channel))
    co_return std::nullopt;
  const auto access = co_await need_read_access(call, x->uid, x->channel);
  if (access)
    co_return std::nullopt;
  // The SDK decides by the status of an edit whether to retry.
  if (access.error() != errc::not_subscribed
      && without_last_slash(call.request.path) != "/message/update")
    co_return failure(access.error(), call.options.node);
  const auto why = edit_error_of(access.error());
  co_return http_answer{why.status, why.json()};
}

waiting<http_answer> check_after(http_handler handler, http_call& call) {
  auto res = co_await handler(call);
  if (res.status == 200)
    if (auto why = co_await objection_to_reader(call))
      co_return *std::move(why);
  co_return res;
}

waiting<http_answer> check_before(http_handler handler, http_call& call) {
  if (auto why = co_await objection_to_reader(call))
    co_return *std::move(why);
  co_return co_await handler(call);
}

} // namespace

bool checks_login_uid(const http_call& call, std::string_view login_uid) {
  return call.options.config->http.read_rule_on && !login_uid.empty()
         && login_uid != well_known::system_uid;
}

waiting<http_answer> run_with_read_rule(http_handler handler, http_call& call) {
  if (!call.options.config->http.read_rule_on)
    return handler(call);
  const auto path = without_last_slash(call.request.path);
  if (std::ranges::count(reads_with_login_uid, path) != 0)
    return check_after(handler, call);
  if (std::ranges::count(changes_with_login_uid, path) != 0)
    return check_before(handler, call);
  return handler(call);
}

} // namespace jindou::actors::http
