#pragma once

#include "actors/http/api/routes.hpp"

#include <string_view>

/// Implements `http.read-rule-on`: the read rule for the manager calls that
/// name a channel and a `login_uid`, and that check no membership themselves.
namespace jindou::actors::http {

/// True if the option makes the node check the user `login_uid`. The back end
/// names no user, or the system account, to act for itself.
bool checks_login_uid(const http_call& call, std::string_view login_uid);

/// Runs the handler of `row` for the manager.
/// Errors: status 403 if the call's user may not read its channel.
waiting<api_result> run_with_read_rule(const route& row, http_call& call);

} // namespace jindou::actors::http
