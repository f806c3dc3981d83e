#pragma once

#include "messages/chat/groups/social_rules.hpp"

#include <array>
#include <string_view>

namespace jindou {

/// A rule of a group, with its name in the HTTP API and in the shell.
struct named_group_rule {
  keyed::group_rule rule;
  std::string_view name;

  /// `lines_on` is the option `client-api.group-lines-on`.
  bool holds_in(const member_facts& group, bool lines_on) const {
    return rule == keyed::group_rule::system_lines
             ? group.has_system_lines(lines_on)
             : group.has(rule);
  }
};

constexpr auto named_group_rules = std::to_array<named_group_rule>({
  {keyed::group_rule::admins_change_members, "admins_change_members"},
  {keyed::group_rule::admins_change_profile, "admins_change_profile"},
  {keyed::group_rule::members_leave, "members_leave"},
  {keyed::group_rule::owner_sets_roles, "owner_sets_roles"},
  {keyed::group_rule::owner_disbands, "owner_disbands"},
  {keyed::group_rule::succession, "succession"},
  {keyed::group_rule::system_lines, "system_lines"},
});

} // namespace jindou
