#include "actors/http/api/login_uid_rule.hpp"

#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/read_access.hpp"
#include "messages/basics/channel_id.hpp"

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

/// Returns the error that rejects the call, if the user may not read.
waiting<std::optional<api_error>> objection_to_reader(http_call& call) {
  const auto x = claimed_reader_of(call.request);
  if (!x)
    co_return x.error();
  if (!checks_login_uid(call, x->uid) || x->channel.id.empty()
      || is_checked_by_handler(x->channel))
    co_return std::nullopt;
  const auto access = co_await need_read_access(call, x->uid, x->channel);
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
    if (auto why = co_await objection_to_reader(call))
      co_return *std::move(why);
  auto res = co_await row.handler.with_caller(call);
  if (res && !row.writes)
    if (auto why = co_await objection_to_reader(call))
      co_return *std::move(why);
  co_return res;
}

} // namespace

bool checks_login_uid(const http_call& call, std::string_view login_uid) {
  return call.options.config->http.read_rule_on && !login_uid.empty()
         && login_uid != well_known::system_uid;
}

waiting<api_result> run_with_read_rule(const route& row, http_call& call) {
  return row.names_reader && call.options.config->http.read_rule_on
           ? run_checked_for_reader(row, call)
           : row.handler.with_caller(call);
}

} // namespace jindou::actors::http
