#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"
#include "messages/peers/member_request.hpp"

#include <functional>
#include <optional>
#include <string>

namespace jindou::actors::inspection {

/// Adds the command `member`, which lists and changes the cluster members.
void add_member_command(registry& to, const node_parts& of);

/// Adds the command `upgrade`, which shows and finalizes a rolling upgrade.
void add_upgrade_command(registry& to, const node_parts& of);

inline std::string yes_or_no(bool x) {
  return x ? "yes" : "no";
}

/// Returns the response of a command, or nothing if it has to wait longer. The
/// argument is true for the last call, which must return a response.
using response_poll = std::function<std::optional<table>(bool last)>;

/// Calls `poll` repeatedly until it returns a response. The last call happens
/// shortly before the deadline, so that the command can explain its timeout.
void respond_when(response_poll poll, const request& asked,
                  const reply_ptr<table>& answer);

/// Asks the Raft host to change the member list. The result yields an error if
/// the request is rejected or times out. It calls `committed` otherwise.
response_poll change_members(const node_parts& of, member_request what,
                             response_poll committed);

} // namespace jindou::actors::inspection
