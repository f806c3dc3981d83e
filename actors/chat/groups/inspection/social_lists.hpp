#pragma once

#include "actors/inspection/shell_call.hpp"

#include <string>

namespace jindou::actors::inspection {

/// Returns a page of `user UID blocks`: first the users, and then the groups.
waiting<table> list_blocks(shell_call& call, std::string uid);

/// Returns the response to `channel ID/TYPE roles`.
waiting<table> list_roles(shell_call& call, channel_key channel);

/// Lists the observers of a group.
waiting<table> list_observer_rows(shell_call& call, channel_key channel);

/// Lists the staff of a ticket, and says who of them can read its notes.
/// `channel` is the ticket or its notes.
waiting<table> list_staff_rows(shell_call& call, channel_key channel);

} // namespace jindou::actors::inspection
