#include "actors/http/api/conversations/conversation_list.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/query.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"

#include <optional>

// Serves the demo page, and the data that it requests on behalf of its
// logged-in user.

namespace jindou::actors::http {

namespace {

/// The device flags whose tokens are checked. Flag 1 (web) comes first, because
/// a web login does not disconnect the user's app sessions.
constexpr std::uint8_t flags_tried[]{1, 0, 2};

constexpr std::size_t chats_max = 50;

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

waiting<http_answer> demo_chats(http_call& call) {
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
  auto chats = co_await chats_of(call, uid);
  if (!chats)
    co_return failure(chats.error(), call.options.node);
  json_object out;
  out.number("device_flag", **device).json("chats", *chats);
  co_return http_answer{200, out.end()};
}

} // namespace

waiting<http_answer> serve_demo(http_call& call) {
  if (call.request.path == "/demo/chats")
    return demo_chats(call);
  if (auto file = call.demo.find(call.request.path))
    return ready_answer({200, file->bytes, file->content_type});
  return ready_answer(no_such_page());
}

} // namespace jindou::actors::http
