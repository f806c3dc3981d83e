#pragma once

#include "actors/http/api/routes.hpp"

#include <string>
#include <vector>

/// The read rule for the manager calls that name a channel and a user, and that
/// check no membership themselves. The back end names no user, or a system
/// account, to act for itself. With `node.v2-rules`, only groups are checked.
namespace jindou::actors::http {

/// Returns the `login_uid` of a call of the manager, or "".
std::string claimed_uid_of(const http_request& x);

/// Returns for each channel whether a manager call for the user `uid` may
/// return it.
waiting<result<std::vector<bool>>>
allowed_for_reader(http_call& call, std::string uid,
                   std::vector<channel_key> all);

/// Runs the handler of `row` for the manager.
/// Errors: status 403 if the user `login_uid` may not read the call's channel.
waiting<api_result> run_with_read_rule(const route& row, http_call& call);

} // namespace jindou::actors::http
