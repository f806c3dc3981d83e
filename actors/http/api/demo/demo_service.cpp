#include "actors/http/api/demo/demo_service.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/chat/conversations/api/conversation_endpoints.hpp"
#include "actors/chat/history/api/edits/edit_actions.hpp"
#include "actors/chat/history/api/history_page.hpp"
#include "actors/chat/imports/api/move_gate.hpp"
#include "actors/chat/search/api/user_search.hpp"
#include "actors/http/api/client/client_login.hpp"
#include "actors/http/api/demo/demo_page.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/rate_limits.hpp"

#include <optional>
#include <string_view>
#include <utility>

namespace jindou::actors::http {

/// A call below /demo/.
struct demo_alias {
  std::string_view path;
  /// The path of the call in the client API. Empty for the list of chats.
  std::string_view target = {};
  /// Checks the body as the manager API would, and returns the channel that the
  /// user must be allowed to read, if there is one.
  std::optional<channel_key> (*parse)(json_fields&) = nullptr;
  /// True if a disbanded channel is rejected too.
  bool needs_open_channel = false;
  bool has_epoch = false;

  std::string_view method() const {
    return target.empty() ? "GET" : "POST";
  }
};

namespace {

template <auto Parse>
std::optional<channel_key> channel_in(json_fields& x) {
  return Parse(x).channel;
}

std::optional<channel_key> parse_demo_recall(json_fields& x) {
  auto wanted = parse_delete(x).wanted;
  // Otherwise any user could make the node search the whole of any channel.
  x.refuse_if(!wanted.client_msg_nos.empty(),
              "client_msg_nos cannot be used here");
  return std::move(wanted.channel);
}

/// A search covers only the channels that the user may read.
std::optional<channel_key> parse_demo_search(json_fields& x) {
  x.refuse_if(parse_user_search(x).query.limit > demo_rows_max,
              "limit must be at most 50");
  return std::nullopt;
}

constexpr demo_alias demo_aliases[]{
  {"/demo/chats"},
  {"/demo/edit", "/message/update", channel_in<parse_edit>, true},
  {"/demo/history", "/channel/messagesync", channel_in<parse_sync>, true},
  {"/demo/recall", "/message/delete", parse_demo_recall},
  {"/demo/search", "/message/search", parse_demo_search},
  {"/demo/updates", "/channel/messageupdates", channel_in<parse_feed>, true,
   true},
};

/// Returns the user whose token the request has, or the rejection.
waiting<result<user_caller, http_answer>> log_in_to_demo(node_call& call,
                                                         http_context x) {
  const auto uid = query_value(x.request.query, "uid").value_or("");
  if (is_blank(uid) || uid.size() > limits::name_bytes_max
      || has_special_characters(uid))
    co_return plain_rejection(400,
                              "a name must not be empty or contain @, # or &");
  // The page URL-encodes the token, because an HTTP header cannot carry
  // arbitrary characters.
  const auto token
    = query_value("x=" + std::string{x.request.token}, "x").value_or("");
  auto who = co_await authenticate_any_device(call, x, uid, token);
  if (who)
    co_return *std::move(who);
  if (who.error().status == 401 || who.error().status == 403)
    co_return plain_rejection(401, "this is no token of this user");
  co_return response_for_manager(who.error(), who.error().status == 429
                                                ? error_form::coded
                                                : error_form::v2);
}

/// Returns the newest conversations in the format of /conversation/sync.
waiting<http_answer> list_demo_chats(http_call& call) {
  const auto& user = call.caller.user();
  conversation_sync_request request;
  request.uid = user.uid;
  request.msg_count
    = query_value(call.request.query, "msg_count") == "0" ? 0 : demo_rows_max;
  request.page_size = demo_rows_max;
  const auto chats = co_await sync_conversations(call, std::move(request));
  if (!chats)
    co_return response_for_manager(error_of(chats.error(), call.options.node));
  json_object out;
  out.number("device_flag", user.device_flag).json("chats", *chats);
  co_return http_answer{200, out.end()};
}

waiting<result<void, api_error>> admit_to_channel(http_call& call,
                                                  const demo_alias& alias,
                                                  channel_key channel) {
  const auto& uid = call.caller.user().uid;
  if (alias.needs_open_channel) {
    // The feed rejects a disbanded channel. Only its error is used.
    feed_request request;
    request.channel = std::move(channel);
    request.login_uid = uid;
    CO_TRY(co_await read_feed(call, std::move(request)));
  } else if (is_command_channel(channel.id)) {
    co_return not_accessible();
  } else if (auto reads = co_await need_read_access(call, uid, channel);
             !reads) {
    co_return message_error_of(reads.error());
  }
  co_return result<void, api_error>{};
}

waiting<http_answer> run_parsed_alias(const demo_alias& alias, const route& row,
                                      http_call& call,
                                      std::optional<channel_key> channel) {
  if (channel)
    if (auto admitted = co_await admit_to_channel(call, alias, *channel);
        !admitted)
      co_return response_for_manager(admitted.error(), error_form::coded);
  auto done = co_await row.run_for_user(call, channel);
  if (done)
    co_return *std::move(done);
  co_return response_for_manager(
    done.error(), done.error().status == 403 ? error_form::coded : row.errors);
}

waiting<http_answer> run_alias(const demo_alias& alias, const route& row,
                               http_call& call) {
  auto& fields = call.fields.emplace(call.request.body);
  auto channel = parse_fields(alias.parse, fields);
  if (!channel)
    co_return response_for_manager(channel.error());
  fields.act_for(call.caller.user().uid);
  auto res = co_await run_parsed_alias(alias, row, call, *std::move(channel));
  if (alias.has_epoch)
    res.content_epoch = call.shared.epoch();
  co_return res;
}

} // namespace

demo_service::demo_service(const http_options& options, listener_state& shared)
    : options_(options), shared_(shared), files_(options.demo_folder) {
  // nop
}

waiting<http_answer> demo_service::serve(const http_request& request) {
  const http_context x{request, options_};
  if (auto why = objection_of_move(x, request.method == "POST"))
    co_return *std::move(why);
  for (const auto& alias : demo_aliases)
    if (alias.method() == request.method && alias.path == request.path)
      co_return co_await serve_alias(alias, x);
  co_return serve_demo_page(x, files_);
}

waiting<http_answer> demo_service::serve_alias(const demo_alias& alias,
                                               http_context x) {
  const auto* row = find_user_route(alias.target);
  if (!options_.config->demo.data_on)
    co_return plain_rejection(401, "the option demo.data-on is off");
  if (row != nullptr && row->writes && !options_.config->demo.edits_on)
    co_return plain_rejection(403, "the option demo.edits-on is off");
  auto node = x.begin_call();
  CO_TRY(who, co_await log_in_to_demo(node, x));
  const auto cost
    = 1 + (x.request.body.size() / rate_limits::request_bytes_per_call);
  const auto limit = call_rate_of(options_, who.uid);
  if (!budget_.admit(who.uid, cost, limit, steady_ms()))
    co_return response_for_user(
      too_many_calls(budget_.wait_ms(who.uid, limit, steady_ms())));
  http_call call{std::move(node), x, shared_, api_caller{std::move(who)},
                 api_dialect::demo};
  auto work
    = row == nullptr ? list_demo_chats(call) : run_alias(alias, *row, call);
  co_return co_await std::move(work);
}

} // namespace jindou::actors::http
