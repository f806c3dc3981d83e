#pragma once

#include "actors/inspection/shell_call.hpp"

#include <string>

namespace jindou::actors::inspection {

/// Runs `user UID push`. It shows no token and no key. Of an address it shows
/// only the host, because a path or a query can be a secret.
waiting<table> list_push_registrations(shell_call& call, std::string uid);

/// Appends the number of registrations that can get a push.
waiting<table> with_push_facts(shell_call& call, table x, std::string uid);

} // namespace jindou::actors::inspection
