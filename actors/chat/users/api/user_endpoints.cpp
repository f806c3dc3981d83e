#include "actors/chat/users/api/device_logout.hpp"
#include "actors/chat/users/api/token_revocation.hpp"
#include "actors/chat/users/api/user_requests.hpp"
#include "actors/chat/users/kept_bans.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/chat/users/logout.hpp"
#include "messages/chat/users/revocation.hpp"
#include "messages/wire/reason.hpp"

#include <functional>
#include <unordered_set>

namespace jindou::actors::http {

namespace {

/// Returns the status that the answer names: 200, or why the user gets no
/// token.
waiting<result<unsigned>> store_token(http_call& call,
                                      user_token_request request) {
  channel_key record{channel_type::person, request.uid};
  auto view = co_await fetch_view(call, std::move(record));
  if (!view)
    co_return view.error();
  if ((view->flags & command::channel_flags::ban) != 0)
    co_return static_cast<unsigned>(wire::reason::ban);
  if ((view->flags & command::channel_flags::disband) != 0)
    co_return static_cast<unsigned>(wire::reason::disband);
  // Only a user with a record can have been banned.
  if ((view->flags & command::channel_flags::exists) != 0) {
    const auto kept
      = co_await read_kept_bans(call, request.uid, command::channel_flags::ban);
    if (!kept)
      co_return kept.error();
    if (*kept != 0)
      co_return static_cast<unsigned>(wire::reason::ban);
  }
  set_token event;
  event.device_flag = request.device_flag;
  event.level = request.level;
  event.token = std::move(request.token);
  event.device_id = std::move(request.device_id);
  auto done = co_await write_token(call, request.uid, std::move(event));
  if (done && request.end_push)
    done = co_await end_pushes(call, request.uid, request.device_flag);
  if (!done)
    co_return done.error();
  co_return 200U;
}

std::string status_json(unsigned status) {
  return json_object{}.number("status", status).end();
}

std::string parse_jwt_owner(json_fields& x) {
  return needed_user(x, "uid");
}

/// `commands` has the revocation. The user actor also finds a login that was
/// checked just before it.
waiting<result<void>> revoke_and_close(http_call& call, std::string uid,
                                       std::vector<command::any> commands) {
  fetch_user query;
  query.uid = uid;
  query.with_revocation = true;
  const auto view = co_await call.read(std::move(query));
  if (!view)
    co_return view.error();
  if (!view->never_seen) // An erased user must not come back.
    for (auto& x : jwt_logout_commands(uid))
      commands.push_back(std::move(x));
  call.note_change(data_owner::user(uid));
  if (auto done = co_await propose_for(call, uid, std::move(commands)); !done)
    co_return done;
  if (auto visible = co_await call.wait_until_visible(); !visible)
    co_return visible;
  end_sessions event;
  event.why = wire::reason::unknown;
  co_return co_await call.ask_user(uid, std::move(event));
}

/// A user keeps the newer JWTs, such as that of a further login link.
json_response revoke_jwts(http_call& call, std::string uid) {
  std::vector<command::any> commands;
  if (call.caller.is_manager())
    add_jwt_revocation(call, uid, commands);
  else if (const auto issued_s = call.caller.user().jwt_issued_s; issued_s != 0)
    commands.emplace_back(revoke_tokens(uid, (issued_s + 1) * 1'000,
                                        call.options.config->jwt.life_max));
  else
    co_return invalid_request("this call needs a JWT");
  const auto done = co_await revoke_and_close(call, uid, std::move(commands));
  if (!done)
    co_return error_of(done.error(), call.options.node);
  co_return ok_json();
}

/// One element per connection.
json_response online_status(http_call& call, std::vector<std::string> uids) {
  if (uids.empty())
    co_return ok_json();
  // Each uid once, so that the answer has at most the sessions there are.
  std::unordered_set<std::string_view> seen;
  std::vector<std::string> devices;
  for (const auto& uid : uids) {
    if (!seen.insert(uid).second)
      continue;
    for (const auto& x : call.options.node.online.sessions(uid))
      devices.push_back(
        json_object{}
          .text("uid", uid)
          .number("device_flag", x.device.flag)
          .number("online", 1)
          .text("device_id", x.device_id)
          .number("session_id", shown_connection_id(x.device.connection))
          .end());
  }
  co_return json_array(devices, std::identity{});
}

} // namespace

std::span<const route> user_routes() {
  static constexpr route rows[]{
    route::write("/user/token",
                 steps<parse_user_token, store_token, status_json>),
    route::write("/user/device_quit",
                 steps<parse_device_quit, quit_devices, ok_json>),
    route::write("/user/revoke_jwts", steps<parse_jwt_owner, revoke_jwts>)
      .coded()
      .for_users(policy::action::own_data),
    route::read("/user/onlinestatus", steps<parse_names, online_status>),
  };
  return rows;
}

} // namespace jindou::actors::http
