#include "actors/http/api/answers.hpp"
#include "actors/http/api/endpoints.hpp"
#include "actors/http/api/node_calls.hpp"
#include "actors/http/api/requests.hpp"
#include "messages/wire/reason.hpp"

#include <unordered_set>

namespace jindou::actors::http {

http_reply user_token(http_call& call) {
  auto request = parse_user_token(call.body);
  if (!request)
    co_return failure(request.error().text);
  channel_key record{channel_type::person, request->uid};
  auto view = co_await fetch_view(call, std::move(record));
  if (!view)
    co_return failure(view.error());
  if ((view->flags & command::channel_flags::ban) != 0)
    co_return soft_status(static_cast<unsigned>(wire::reason::ban));
  if ((view->flags & command::channel_flags::disband) != 0)
    co_return soft_status(static_cast<unsigned>(wire::reason::disband));
  set_token event;
  event.device_flag = request->device_flag;
  event.level = request->level;
  event.token = std::move(request->token);
  auto e
    = co_await write_token(call, std::move(request->uid), std::move(event));
  co_return e == errc::none ? ok() : failure(e);
}

http_reply user_device_quit(http_call& call) {
  auto request = parse_device_quit(call.body);
  if (!request)
    co_return failure(request.error().text);
  for (auto flag : request->device_flags) {
    auto view = co_await read_user(call, request->uid, flag);
    if (!view)
      co_return failure(view.error());
    auto e = errc::none;
    if (view->asked_device) { // else a record would be made for it
      set_token event;
      event.device_flag = flag;
      event.level = device_level::master;
      e = co_await write_token(call, request->uid, std::move(event));
    }
    if (e == errc::none) {
      end_sessions event;
      event.device_flag = flag;
      event.linger = std::chrono::seconds{2}; // as in v2
      e = co_await end_sessions_of(call, request->uid, std::move(event));
    }
    if (e != errc::none)
      co_return failure(e);
  }
  co_return ok();
}

http_reply user_online_status(http_call& call) {
  auto uids = parse_names(call.body);
  if (!uids)
    co_return failure(uids.error().text);
  if (uids->empty())
    co_return ok();
  // Each uid once, so that the answer has at most the sessions of this node.
  std::unordered_set<std::string_view> seen;
  std::vector<online_device> devices;
  std::vector<session_ptr> sessions;
  for (const auto& uid : *uids) {
    if (!seen.insert(uid).second)
      continue;
    sessions.clear();
    call.options.node.append_sessions(uid, sessions);
    for (const auto& x : sessions)
      if (auto who = x->identity())
        devices.push_back({uid, who->device_flag});
  }
  co_return http_answer{200, online_json(devices)};
}

} // namespace jindou::actors::http
