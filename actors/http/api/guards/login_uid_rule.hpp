#pragma once

#include "actors/http/api/routes.hpp"

#include <string>
#include <vector>

/// The read rule for the manager calls that name a channel and a user, and that
/// check no membership themselves. The back end names no user, or a system
/// account, to act for itself. In v2's dialect, only groups are checked.
namespace jindou::actors::http {

/// Returns the `login_uid` of a call of the manager, or "".
std::string claimed_uid_of(const http_request& x);

/// Returns the user whose floor limits what a call of the manager shows, or "".
/// Errors: `errc::invalid_argument` if the request names no valid reader.
result<std::string> floored_reader(http_call& call);

/// True if the back end has made `uid` a system account.
waiting<result<bool>> is_system_reader(http_call& call, std::string uid);

/// True if a manager call for `uid` may return the history of a channel, also
/// as that of a watcher.
waiting<result<bool>> may_read_history(http_call& call, std::string uid,
                                       channel_key channel);

/// Returns for each channel whether a manager call for the user `uid` may
/// return it.
waiting<result<std::vector<bool>>>
allowed_for_reader(http_call& call, std::string uid,
                   std::vector<channel_key> all);

/// Runs the handler of `row` for the manager.
/// Errors: status 403 if the user `login_uid` may not read the call's channel.
waiting<api_result> run_with_read_rule(const route& row, http_call& call);

} // namespace jindou::actors::http
