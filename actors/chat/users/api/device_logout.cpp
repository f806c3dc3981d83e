#include "actors/chat/users/api/device_logout.hpp"

#include "actors/chat/push/push_registrations.hpp"
#include "actors/chat/users/api/token_revocation.hpp"
#include "actors/node_api/writes.hpp"
#include "actors/sessions/rules/device_policy.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/logout.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// Returns the commands that remove the push registrations of the devices in
/// `of`. A registration without a device id can belong to any device with its
/// flag. The owner of a token causes no push alone, and ends after 270 days.
waiting<result<std::vector<command::any>>>
push_drops_of(http_call& call, const device_quit_request& of) {
  using keyed::push_device_row;
  CO_TRY(all, co_await read_stored_registrations(call, of.uid));
  if (!of.device_id.empty()) {
    CO_TRY(named, co_await call.list(keyed::rows_with<push_device_row>(of.uid),
                                     fetch_rows::rows_max));
    for (const auto& x : named)
      if (x.device_id != of.device_id)
        std::erase_if(all, [&x](const auto& y) { return y.id == x.id; });
  }
  std::vector<command::any> res;
  for (const auto& x : all)
    if (of.device_flag.value_or(x.device_flag) == x.device_flag)
      res.emplace_back(command::push_drop{x.id, of.uid, x.registered});
  co_return res;
}

/// It succeeds if the session has ended already.
waiting<result<void>> close_one_session(http_call& call,
                                        const device_quit_request& x) {
  const auto& online = call.options.node.online;
  const auto all = online.devices(x.uid);
  const auto named = std::ranges::find_if(all, [&x](const online_device& y) {
    return shown_connection_id(y.connection) == x.session_id;
  });
  if (named == all.end())
    co_return result<void>{};
  const auto closed = call.expect<void>();
  call.writes.add();
  online.kick({x.uid, named->connection, x.device_flag, x.why, x.reason},
              closed.reply());
  co_return co_await closed.one();
}

/// A visitor chooses the device flag, so it must keep no session open.
command::devices_log_out logout_of(const http_call& call,
                                   const device_quit_request& x) {
  const auto& auth = call.options.config->auth;
  const auto is_visitor
    = auth.visitors_on
      && device_policy::is_visitor(x.uid, auth.visitors_suffix);
  return {.uid = x.uid,
          .flag = x.device_flag.value_or(0),
          .all_flags = !x.device_flag || (is_visitor && !x.device_id.empty()),
          .device_id = x.device_id,
          .reason_code = static_cast<std::uint8_t>(x.why),
          .reason = x.reason};
}

/// Adds the commands that end the stored tokens. The reason comes first,
/// because a session gets only one DISCONNECT. A cluster that is not upgraded
/// logs the user out without it.
waiting<result<void>> add_logout(http_call& call, const device_quit_request& x,
                                 std::vector<command::any>& to) {
  if (!x.device_id.empty()) {
    to.emplace_back(logout_of(call, x));
    co_return result<void>{};
  }
  fetch_user query;
  query.uid = x.uid;
  query.with_tokens = true;
  CO_TRY(view, co_await call.read(std::move(query)));
  const auto has_reason
    = !x.reason.empty() || x.why != wire::reason::connect_kick;
  if (!view.device_tokens.empty() || view.has_revoked_devices
      || (has_reason && call.is_upgraded()))
    to.emplace_back(logout_of(call, x));
  for (auto& one : logout_commands(x.uid, x.device_flag, view.token_flags,
                                   call.options.jwt != nullptr))
    to.push_back(std::move(one));
  co_return result<void>{};
}

} // namespace

/// One proposal has all changes, so no crash can leave a part of them undone.
waiting<result<void>> quit_devices(http_call& call,
                                   const device_quit_request& request) {
  if (request.session_id != 0)
    co_return co_await close_one_session(call, request);
  const auto& uid = request.uid;
  CO_TRY(drops, co_await push_drops_of(call, request));
  // This comes first, so that no closed client can return with its JWT.
  std::vector<command::any> commands;
  add_jwt_revocation(call, uid, commands);
  CO_TRY(co_await add_logout(call, request, commands));
  commands.insert(commands.end(), drops.begin(), drops.end());
  // An earlier attempt may have failed before its change was visible.
  call.note_change(data_owner::user(uid));
  CO_TRY(co_await propose_for(call, uid, std::move(commands)));
  end_sessions event;
  event.device_flag = request.device_flag;
  event.why = request.why;
  event.text = request.reason;
  event.device_id = request.device_id;
  co_return co_await call.ask_user(uid, std::move(event));
}

waiting<result<void>> end_pushes(http_call& call, std::string uid,
                                 std::uint8_t device_flag) {
  CO_TRY(co_await call.wait_until_visible());
  device_quit_request of;
  of.uid = uid;
  of.device_flag = device_flag;
  CO_TRY(drops, co_await push_drops_of(call, of));
  if (drops.empty())
    co_return result<void>{};
  call.note_change(data_owner::user(uid));
  co_return co_await propose_for(call, uid, std::move(drops));
}

} // namespace jindou::actors::http
