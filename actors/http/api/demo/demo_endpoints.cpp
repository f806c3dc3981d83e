#include "actors/http/api/conversations/conversation_list.hpp"
#include "actors/http/api/demo/demo_page.hpp"
#include "actors/http/api/edits/client_rules.hpp"
#include "actors/http/api/edits/edit_actions.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/messages/message_endpoints.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/search/user_search_endpoints.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"

#include <optional>
#include <type_traits>
#include <utility>

// Serves the demo page, and the data that it requests on behalf of its
// logged-in user. These endpoints do what an application's back end does: they
// take the bodies of the API's calls, and restrict them to that user.

namespace jindou::actors::http {

namespace {

/// The device flags whose tokens are checked. Flag 1 (web) comes first, because
/// a web login does not disconnect the user's app sessions.
constexpr std::uint8_t flags_tried[]{1, 0, 2};

constexpr std::size_t chats_max = 50;

/// The size of a page of the history, and the largest page of a search.
constexpr std::uint32_t demo_rows_max = 50;

/// Returns the flag of the user's device that has this token. Returns no value
/// if no device has it or the user is banned.
waiting<result<std::optional<std::uint8_t>>>
device_of(http_call& call, const std::string& uid, const std::string& token) {
  for (auto flag : flags_tried) {
    auto view = co_await read_user(call, uid, flag);
    if (!view)
      co_return view.error();
    auto banned = (view->channel_flags & command::channel_flags::ban) != 0;
    if (!banned && !token.empty() && view->asked_device
        && same_token(token, view->asked_device->token))
      co_return std::optional{flag};
  }
  co_return std::optional<std::uint8_t>{};
}

/// Returns the newest conversations of a user, in the format of
/// /conversation/sync.
auto chats_of(http_call& call, const std::string& uid) {
  conversation_sync_request request;
  request.uid = uid;
  request.msg_count
    = query_value(call.request.query, "msg_count") == "0" ? 0 : 50;
  request.page = 1;
  request.page_size = chats_max;
  return sync_conversations(call, std::move(request));
}

/// The user whose token a request has.
struct demo_user {
  std::string uid;
  std::uint8_t device_flag = 0;
};

using demo_handler = waiting<http_answer> (*)(http_call&, const demo_user&);

/// Runs `handler` if the request has a token of the user in its query.
waiting<http_answer> as_demo_user(http_call& call, demo_handler handler) {
  auto uid = query_value(call.request.query, "uid").value_or("");
  if (is_blank(uid) || uid.size() > limits::name_bytes_max
      || has_special_characters(uid))
    co_return failure("a name must not be empty or contain @, # or &");
  // The page URL-encodes the token, because an HTTP header cannot carry
  // arbitrary characters.
  auto token
    = query_value("x=" + std::string{call.request.token}, "x").value_or("");
  auto device = co_await device_of(call, uid, token);
  if (!device)
    co_return failure(device.error(), call.options.node);
  if (!*device)
    co_return http_answer{401, R"({"msg":"this is no token of this user"})"};
  call.demo_uid = uid;
  const demo_user user{std::move(uid), **device};
  co_return co_await handler(call, user);
}

template <class Error>
http_answer demo_answer(const http_call& call, result<std::string, Error> x) {
  if (x)
    return {200, *std::move(x)};
  if constexpr (std::is_same_v<Error, edit_error>)
    return {x.error().status, x.error().json()};
  else
    return failure(x.error(), call.options.node);
}

/// The feed rejects a user who is not a member, and a disbanded channel. Its
/// result is only checked for an error.
auto check_member(http_call& call, const channel_key& channel,
                  const demo_user& user) {
  feed_request request;
  request.channel = channel;
  request.login_uid = user.uid;
  return read_feed(call, std::move(request));
}

waiting<http_answer> demo_chats(http_call& call, const demo_user& user) {
  auto chats = co_await chats_of(call, user.uid);
  if (!chats)
    co_return failure(chats.error(), call.options.node);
  json_object out;
  out.number("device_flag", user.device_flag).json("chats", *chats);
  co_return http_answer{200, out.end()};
}

waiting<http_answer> demo_history(http_call& call, const demo_user& user) {
  auto request = parse_body(parse_sync, call.request.body);
  if (!request)
    co_return failure(request.error().text);
  if (auto member = co_await check_member(call, request->channel, user);
      !member)
    co_return demo_answer(call, std::move(member));
  request->limit = demo_rows_max;
  co_return demo_answer(call,
                        co_await sync_messages(call, *std::move(request)));
}

waiting<http_answer> demo_updates(http_call& call, const demo_user& user) {
  auto request = parse_body(parse_feed, call.request.body);
  if (!request)
    co_return failure(request.error().text);
  request->login_uid = user.uid;
  auto answer
    = demo_answer(call, co_await read_feed(call, *std::move(request)));
  answer.content_epoch = call.epoch;
  co_return answer;
}

waiting<http_answer> demo_edit(http_call& call, const demo_user& user) {
  auto request = parse_body(parse_edit, call.request.body);
  if (!request)
    co_return failure(request.error().text);
  if (auto why = objection_to_payload(call, request->payload))
    co_return http_answer{why->status, why->json()};
  // Otherwise a former member could still write to a group.
  if (auto member = co_await check_member(call, request->channel, user);
      !member)
    co_return demo_answer(call, std::move(member));
  request->from_uid = user.uid;
  co_return demo_answer(call, co_await edit_message(call, *std::move(request)));
}

waiting<http_answer> demo_recall(http_call& call, const demo_user& user) {
  auto request = parse_body(parse_delete, call.request.body);
  if (!request)
    co_return failure(request.error().text);
  // Otherwise any user could make the node search the whole of any channel.
  if (!request->wanted.client_msg_nos.empty())
    co_return failure("client_msg_nos cannot be used here");
  if (auto member
      = co_await need_read_access(call, user.uid, request->wanted.channel);
      !member)
    co_return demo_answer<edit_error>(call, edit_error_of(member.error()));
  if (auto allowed = co_await restrict_to_demo_user(call, *request); !allowed)
    co_return demo_answer<edit_error>(call, allowed.error());
  co_return demo_answer(call,
                        co_await delete_messages(call, *std::move(request)));
}

waiting<http_answer> demo_search(http_call& call, const demo_user& user) {
  auto request = parse_body(parse_user_search, call.request.body);
  if (!request)
    co_return failure(request.error().text);
  if (request->query.limit > demo_rows_max)
    co_return failure("limit must be at most 50");
  request->uid = user.uid;
  co_return demo_answer(call,
                        co_await search_messages(call, *std::move(request)));
}

struct demo_route {
  std::string_view method;
  std::string_view path;
  demo_handler handler;
  bool changes_messages = false;
};

constexpr demo_route demo_routes[]{
  {"GET", "/demo/chats", demo_chats},
  {"POST", "/demo/edit", demo_edit, true},
  {"POST", "/demo/history", demo_history},
  {"POST", "/demo/recall", demo_recall, true},
  {"POST", "/demo/search", demo_search},
  {"POST", "/demo/updates", demo_updates},
};

} // namespace

waiting<http_answer> serve_demo(http_call& call) {
  const auto& request = call.request;
  for (const auto& x : demo_routes) {
    if (x.method != request.method || x.path != request.path)
      continue;
    if (!call.options.config->demo.data_on)
      return ready_answer(
        {401, R"({"msg":"the option demo.data-on is off","status":401})"});
    if (x.changes_messages && !call.options.config->demo.edits_on)
      return ready_answer(
        {403, R"({"msg":"the option demo.edits-on is off","status":403})"});
    return as_demo_user(call, x.handler);
  }
  return ready_answer(serve_demo_page(call));
}

} // namespace jindou::actors::http
