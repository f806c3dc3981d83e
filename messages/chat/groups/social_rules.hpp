#pragma once

#include "messages/basics/errc.hpp"
#include "messages/chat/groups/commands/sanction_commands.hpp"
#include "messages/chat/groups/commands/social_commands.hpp"
#include "messages/chat/groups/tables/group_tables.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/users/profile_commands.hpp"
#include "messages/chat/users/profile_row.hpp"
#include "messages/policy/sanctions.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The rules for profiles and groups that the HTTP API and the replicas share.
/// Pure.
namespace jindou {

/// What the store knows about a channel and one user's place in it.
struct member_facts {
  /// `command::channel_flags`.
  std::uint32_t flags = 0;
  std::uint64_t member_count = 0;
  bool user_group = false;
  bool subscribed = false;
  keyed::member_role role = keyed::member_role::member;
  /// The user is on the deny list, which has `denied_count` entries.
  bool denied = false;
  std::uint64_t denied_count = 0;
  /// No user can remove that entry. Below level 11, it is false in user groups.
  bool denied_by_back_end = false;
  /// The channel is a group with its own id, which the back end can give roles
  /// and settings. It is false below feature level 6.
  bool takes_roles = false;
  /// It has a value if the group has a `group_rules_row`.
  std::optional<keyed::chosen_rules> rules = {};
  /// The user is an observer, and so not `subscribed`.
  bool observer = false;
  /// That of the `erased_group_row`, or 0.
  std::uint64_t generation = 0;
  /// The user is on the allow list.
  bool allowed = false;
  /// The allow list is not empty.
  bool allows_some = false;
  /// That of the `slow_mode_row`, or 0.
  std::uint32_t slow_seconds = 0;
  /// The user is no member, and has a bar.
  bool barred = false;

  /// False for a group with its own id until it gets a role or a setting.
  bool has_roles() const {
    return user_group || rules.has_value();
  }

  /// By default, a user group has all rules, and another group has none.
  bool has(keyed::group_rule x) const {
    return rules ? rules->has(x, user_group) : user_group;
  }

  /// `option` is `client-api.group-lines-on`, the default for a user group.
  bool has_system_lines(bool option) const {
    return rules.value_or(keyed::chosen_rules{})
      .has(keyed::group_rule::system_lines, user_group && option);
  }

  bool is_disbanded() const {
    return (flags & command::channel_flags::disband) != 0;
  }

  bool is_frozen() const {
    return (flags & command::channel_flags::frozen) != 0;
  }

  bool has_final_messages() const {
    return (flags & command::channel_flags::final_messages) != 0;
  }

  bool alerts_observers() const {
    return (flags & command::channel_flags::alerts_observers) != 0;
  }

  bool is_open() const {
    return (flags & command::channel_flags::open) != 0;
  }
};

/// Returns the size beyond which users can neither add members nor join.
std::uint64_t members_max_of(const member_facts& x);

/// Checks whether the user is the owner or an administrator, and can use that
/// role: to recall the messages of others, silence, and set `read_only`.
/// Errors: `not_subscribed`, `frozen`, `unsupported` if the channel has no
///         roles, `banned`, `disbanded`, `not_allowed` for a plain member, and
///         `denied`.
errc may_manage(const member_facts& x);

/// Check changes that also need a rule of the group.
/// Errors: those of `may_manage`, and `vetoed` if the rule is off.
errc may_change_members(const member_facts& x);
errc may_change_profile(const member_facts& x);
errc may_set_roles(const member_facts& x);

/// Checks whether the user may leave a channel.
/// Errors: `not_subscribed`, `frozen`, `unsupported` and `vetoed`, as above.
errc may_leave(const member_facts& x);

/// Checks whether the back end may change roles and settings.
/// Errors: `unsupported` if the channel cannot have them, and `disbanded`.
errc may_back_end_manage(const member_facts& x);

/// Checks whether `by` may silence `target`, or end that silence. An
/// administrator may do so only for plain members, and nobody for the owner.
/// Errors: those of `may_manage`, and `vetoed` if it would remove a deny entry
///         of the back end.
errc may_silence(const member_facts& by, const member_facts& target,
                 bool silenced);

/// Checks a bar or its end. `old` is the bar that the user has.
/// Errors: `unsupported` for a bar in a channel that is no public group. For a
///         user, those of `may_silence`, for the bar of a member those of
///         `may_change_members`, and `vetoed` if it would end a bar of the back
///         end.
errc may_bar(const command::bar_put& x, const member_facts& by,
             const member_facts& target,
             std::optional<policy::imposed_sanction> old);

/// Checks a change of a role. `by` are the facts of the user who makes it.
/// Errors: those of `command::role_put`, except for its limit.
errc may_put_role(const command::role_put& x, const member_facts& by,
                  const member_facts& target);

/// Checks whether the user may disband a channel. Every member passes if it is
/// disbanded, because the owner has lost the role and can still retry.
/// Errors: those of `may_change_members`.
errc may_disband(const member_facts& x);

/// Checks whether the user may join a channel. A member passes, for a retry.
/// Errors: `not_subscribed` unless it is an open group that has members and is
///         neither banned nor disbanded, `frozen`, and `denied`, also for an
///         observer.
errc may_join(const member_facts& x);

/// Checks whether `by` may make and revoke links, and answer requests to join.
/// Errors: those of `may_change_members`, or for "" of `may_back_end_manage`.
errc may_invite(std::string_view by, const member_facts& x);

/// Checks whether a link can add the user. A member passes, for a retry.
/// Errors: `not_found` if the group has ended or is banned, `frozen`, `denied`,
///         and `too_large` if the group is full.
errc may_enter(const member_facts& x, bool is_barred);

/// Returns the user group that `owner` creates with `request_id`. It has the
/// slot of the owner, so that one command can count the owner's groups and
/// create another. The result must never change, or a retry would create a
/// second group.
channel_key new_user_group(std::string_view owner, std::string_view request_id);

/// Returns the command for the claims `name` and `picture` of a JWT. It
/// shortens a name that is too long, and ignores such a picture. It removes the
/// control characters of a name.
command::profile_put profile_from_claims(const std::string& uid,
                                         std::optional<std::string> name,
                                         std::optional<std::string> picture,
                                         std::uint64_t issued_at_s);

/// Returns the profile after a command. A claim counts only if it differs from
/// that of the last token, so it does not undo what the user has set since. A
/// token that is older than the last one changes nothing.
keyed::profile_row changed_profile(keyed::profile_row row,
                                   const command::profile_put& x);

/// Cuts a name to the limit of a profile, between two UTF-8 characters.
void shorten_name(std::string& x);

} // namespace jindou
