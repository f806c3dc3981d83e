#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/users/profile_commands.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// The commands that change user groups.
/// The member `by` names the user who makes a change, and the replicas check
/// that user's rights. It is empty for the manager API, which has all rights.
/// Errors: each command with a `by` can fail with those of `may_manage`.
namespace jindou::command {

/// Users cannot make a user group larger than this.
constexpr std::size_t group_members_max = 500;

/// Creates a user group with its members and its profile.
/// Shape: the channel has the slot of `owner`, and `uids` includes `owner`.
/// Errors: `request_reused` if the user group exists, `not_allowed` if another
///         channel has the id, `too_large` if the owner has `groups_max`.
struct group_create {
  channel_key channel;
  std::string by;
  std::string owner;
  std::vector<std::string> uids;
  /// 0 means that the group does not count toward the owner's limit.
  std::uint32_t groups_max = 0;
  profile_change profile = {};

  static constexpr traits declared{
    .code = op{29},
    .level = 3,
    .notifies = notifies::channel,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).name(x.owner);
    f.names(x.uids, group_members_max).number(x.groups_max);
    profile_change::fields(x.profile, f);
  }

  bool operator==(const group_create&) const = default;
};

/// Adds members to a group, for its owner or an administrator.
/// Errors: `too_large` if a user group would have more than `members_max`, or
///         another group more than `members_max_of`.
struct group_add {
  channel_key channel;
  std::string by;
  std::vector<std::string> uids;
  std::uint32_t members_max = group_members_max;

  static constexpr traits declared{
    .code = op{30},
    .level = 3,
    .notifies = notifies::channel,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).names(x.uids, group_members_max);
    f.number(x.members_max);
  }

  bool operator==(const group_add&) const = default;
};

/// Removes members from a group. Its rules say whether a member may leave, and
/// whether the owner and the administrators may remove plain members.
struct group_remove {
  channel_key channel;
  std::string by;
  std::vector<std::string> uids;

  static constexpr traits declared{
    .code = op{31},
    .level = 3,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).names(x.uids, group_members_max);
  }

  bool operator==(const group_remove&) const = default;
};

/// Sets the role of a member, for the owner. A new owner makes the previous one
/// a plain member.
/// Errors: `not_found` if `uid` is not a member, `invalid_argument` if it is
///         an owner who needs a successor, `too_large` beyond
///         `role_row::administrators_max`.
struct role_put {
  channel_key channel;
  std::string by;
  std::string uid;
  keyed::member_role role = keyed::member_role::member;

  static constexpr traits declared{
    .code = op{32},
    .level = 3,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).name(x.uid);
    f.up_to(x.role, keyed::member_role::administrator);
  }

  bool operator==(const role_put&) const = default;
};

/// Returns `all`, with each command of a user group and each `block_put`
/// replaced by the `members_add`, `members_remove` or `channel_disband` that it
/// performs. So code that follows the lists needs to know only those. A
/// `group_put` is replaced by its steps. If anything is replaced, the result
/// points into `copy`.
std::span<const any> as_list_commands(std::span<const any> all,
                                      std::vector<any>& copy);

} // namespace jindou::command
