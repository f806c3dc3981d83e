#include "actors/http/api/answers.hpp"
#include "actors/http/api/endpoints.hpp"
#include "actors/http/api/json_body.hpp"
#include "actors/http/api/json_text.hpp"
#include "actors/http/api/node_calls.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/query.hpp"
#include "messages/channel_id.hpp"
#include "messages/limits.hpp"

#include <optional>

// What the demo page asks for in the name of the user who is logged in there.

namespace jindou::actors::http {

namespace {

/// Web first: its sessions end none of an app.
constexpr std::uint8_t flags_tried[]{1, 0, 2};

constexpr std::size_t chats_max = 50;

/// Returns the flag of the device whose token the caller has; a banned user has
/// none.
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

/// The newest chats of one user, as /conversation/sync gives them to back ends.
http_reply chats_of(http_call& call, const std::string& uid) {
  nlohmann::json request;
  request["uid"] = uid;
  request["msg_count"] = query_value(call.query, "msg_count") == "0" ? 0 : 50;
  request["page"] = 1;
  request["page_size"] = chats_max;
  auto body = json_text(request);
  auto inner = call;
  inner.body = body;
  co_return co_await conversation_sync(inner);
}

} // namespace

http_reply demo_chats(http_call& call) {
  auto uid = query_value(call.query, "uid").value_or("");
  if (is_blank(uid) || uid.size() > limits::name_bytes_max
      || has_special_characters(uid))
    co_return failure("a name must not be empty or contain @, # or &");
  // Encoded as in a URL: a header takes no other letters.
  auto token = query_value("x=" + std::string{call.token}, "x").value_or("");
  auto device = co_await device_of(call, uid, token);
  if (!device)
    co_return failure(device.error());
  if (!*device)
    co_return http_answer{401, R"({"msg":"this is no token of this user"})"};
  auto chats = co_await chats_of(call, uid);
  if (chats.status != 200)
    co_return chats;
  co_return http_answer{200, R"({"device_flag":)" + std::to_string(**device)
                               + R"(,"chats":)" + chats.body + "}"};
}

} // namespace jindou::actors::http
