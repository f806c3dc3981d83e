#pragma once

#include "actors/basics/recording/history_event.hpp"
#include "actors/sessions/jwt/rejection.hpp"
#include "messages/basics/rejection_cause.hpp"
#include "messages/pools/session.hpp"
#include "messages/pools/views.hpp"

#include <chrono>
#include <string_view>

/// Builds the events of the user history, and names their causes. Scripts read
/// these names, so they never change. Pure.
namespace jindou::actors {

/// Returns an event with the address of a connection. After the login, it also
/// has the uid and the device. Its texts live as long as the connection.
history_event session_event(const session& from, history_kind kind,
                            std::string_view cause = {});

history_event rejected_login_event(const session& from, std::string_view uid,
                                   errc why, bool json_rpc);

history_event rejected_send_event(const session& from,
                                  const wire::send_frame& frame, message_id id,
                                  errc why);

std::string_view cause_of_error(errc why);
std::string_view cause_of_ruling(ruling why);
std::string_view cause_of_jwt(jwt::rejection why);

/// Says why `token` is not the stored token of the device in `user`.
std::string_view cause_of_token(const user_view& user, std::string_view token);

/// Names the cause of a call of `session::close` with these arguments.
std::string_view cause_of_close(wire::reason why, std::string_view text,
                                std::chrono::milliseconds linger);

} // namespace jindou::actors
