#pragma once

#include "actors/chat/groups/api/group_request.hpp"
#include "actors/http/api/api_error.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/groups/fetch_group.hpp"

#include <cstddef>
#include <string>
#include <vector>

/// Finds the commands that make a group equal to a request. Pure.
namespace jindou::actors::http {

struct group_plan {
  /// One entry moves so many users in some tens of milliseconds.
  static constexpr std::size_t moves_at_once_max = 1'000;
  /// Each role is an event of its own, and an entry has few change numbers.
  static constexpr std::size_t roles_at_once_max = 20;

  /// The group after the steps, with its old version. It lacks an owner whom
  /// the replicas choose as a successor.
  group_state after;
  /// The order is safe if a failure ends them anywhere: no user then reads or
  /// writes what neither the old group nor the new one allows.
  std::vector<command::any> steps = {};
  /// The users who enter, leave or change between members and observers.
  std::size_t moves = 0;
  std::size_t role_changes = 0;
  std::vector<std::string> former_staff = {};
  /// True if `alert_again` acts.
  bool alerts_again = false;

  bool fits_one_entry() const {
    return moves <= moves_at_once_max && role_changes <= roles_at_once_max;
  }
};

/// Returns the users whose membership the plan must know, if the request does
/// not replace the members.
std::vector<std::string> users_named_in(const group_request& x);

/// Returns the users whom the request would add to the members or observers.
/// Shape: as for `plan_group`.
std::vector<std::string> newcomers_in(const group_request& x,
                                      const group_state& before);

/// Returns the request without some users, which are sorted. If the wanted
/// owner is among them, the owner stays as it is.
group_request without_users(group_request x,
                            const std::vector<std::string>& uids);

/// `lines_on` is the option `client-api.group-lines-on`.
/// Shape: `before` has all members, or else `x` has no `members`, and `before`
///        has the members among `users_named_in`.
/// Errors: those with which a replica would reject a step.
result<group_plan, api_error>
plan_group(const group_request& x, const group_state& before, bool lines_on);

} // namespace jindou::actors::http
