#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// The commands that change profiles, user groups and conversation settings.
/// The member `by` names the user who makes a change, and the replicas check
/// that user's rights. It is empty for the manager API, which has all rights.
/// Errors: each command with a `by` can fail with those of `may_manage`.
namespace jindou::command {

/// Users cannot make a user group larger than this.
constexpr std::size_t group_members_max = 500;

/// The fields of a profile that a command sets. The others stay as they are.
struct profile_change {
  std::optional<std::string> name = {};
  std::optional<std::string> logo = {};
  std::optional<std::string> extra = {};
  std::optional<bool> hide_presence = {};

  static void fields(auto& x, auto& f) {
    f.maybe(x.name).maybe(x.logo).maybe(x.extra).maybe(x.hide_presence);
  }

  bool operator==(const profile_change&) const = default;
};

/// Changes the profile of a user or a channel.
struct profile_put {
  channel_key channel;
  std::string by;
  profile_change change;
  /// If it is not 0, `change` has the claims of a JWT with this `iat`. See
  /// `changed_profile`.
  std::uint64_t claimed_at_s = 0;

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).number(x.claimed_at_s);
    profile_change::fields(x.change, f);
  }

  bool operator==(const profile_put&) const = default;
};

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

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).name(x.uid);
    f.up_to(x.role, keyed::member_role::administrator);
  }

  bool operator==(const role_put&) const = default;
};

/// Changes a user's settings for a chat. Those without a value stay.
/// Errors: `too_large` if the user has settings for too many chats.
struct settings_put {
  std::string uid;
  channel_key channel;
  std::optional<bool> mute = {};
  std::optional<bool> stick = {};
  std::optional<std::string> draft = {};

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel);
    f.maybe(x.mute).maybe(x.stick).maybe(x.draft);
  }

  bool operator==(const settings_put&) const = default;
};

/// Like `settings_put`, with the message that its draft answers. The next draft
/// that comes without this command answers none.
struct draft_put {
  settings_put settings;
  message_seq reply_seq = 0;

  static void fields(auto& x, auto& f) {
    settings_put::fields(x.settings, f);
    f.number(x.reply_seq);
  }

  bool operator==(const draft_put&) const = default;
};

/// Returns `all`, with each command of a user group and each `block_put`
/// replaced by the `members_add`, `members_remove` or `channel_disband` that it
/// performs. So code that follows the lists needs to know only those. A
/// `group_put` is replaced by its steps. If anything is replaced, the result
/// points into `copy`.
std::span<const any> as_list_commands(std::span<const any> all,
                                      std::vector<any>& copy);

} // namespace jindou::command
