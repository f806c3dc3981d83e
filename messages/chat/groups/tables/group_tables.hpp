#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The tables that decide who may enter a group and who may write in it.
namespace jindou::keyed {

/// A user whom somebody else has removed from a user group. The user cannot
/// join it again, but can be added.
struct removed_member_row {
  /// A further row of a group replaces the oldest one.
  static constexpr std::size_t kept_max = 1'000;

  channel_key channel;
  std::string uid;
  /// Units: ms since 1970.
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(34),
    .name = "removed_member",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({"created_at", content::change_time}, x.time);
  }
};

/// The member who becomes the owner of a user group when the owner goes. A
/// replica cannot read the bans in other Raft groups, so the node that removes
/// an owner writes this row first. The succession deletes it.
struct successor_row {
  channel_key channel;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(35),
    .name = "group_successor",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::other_uid}, x.uid);
  }
};

/// A user whom `group_silence` has put on the deny list of a user group. Unlike
/// other users on that list, this one keeps the conversation.
struct silenced_member_row {
  channel_key channel;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(40),
    .name = "silenced_member",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    // The export has the entry of the deny list, so it needs no copy of this.
    f({"uid", content::other_uid}, x.uid);
  }
};

/// The settings of a group that only its back end changes. The values are bits,
/// and are written to disk.
enum class group_rule : std::uint32_t {
  /// The owner and the administrators add and remove members, and open the
  /// group.
  admins_change_members = 1,
  admins_change_profile = 2,
  members_leave = 4,
  owner_sets_roles = 8,
  owner_disbands = 16,
  /// Another member becomes the owner when the owner goes.
  succession = 32,
  system_lines = 64,
};

/// The rules that a back end has turned on and off, as sums of `group_rule`. A
/// rule that is in neither has its default.
struct chosen_rules {
  std::uint32_t on = 0;
  std::uint32_t off = 0;

  constexpr bool has(group_rule x, bool by_default) const {
    const auto bit = static_cast<std::uint32_t>(x);
    return (on & bit) != 0 || (by_default && (off & bit) == 0);
  }

  constexpr chosen_rules followed_by(const chosen_rules& later) const {
    return {(on & ~later.off) | later.on, (off | later.off) & ~later.on};
  }

  bool operator==(const chosen_rules&) const = default;
};

/// A group with the back end's own id gets this row with its first role or
/// setting. A user group has it only if the back end has changed a rule.
struct group_rules_row {
  channel_key channel;
  chosen_rules rules = {};

  static constexpr declaration declared{
    .id = feature_table(59),
    .name = "group_rules",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = sixth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "rules_on", .most = UINT32_MAX}, x.rules.on);
    f({.name = "rules_off", .most = UINT32_MAX}, x.rules.off);
  }
};

/// An entry in the deny list of a group with its own id that a user has made.
/// Only the back end can remove the other entries.
struct silence_by_user_row {
  channel_key channel;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(60),
    .name = "silence_by_user",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = sixth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::other_uid}, x.uid);
  }
};

/// The time that a sender must wait between two messages. The group has the
/// flag `slowed`.
struct slow_mode_row {
  static constexpr std::uint32_t seconds_max = 3'600;

  channel_key channel;
  std::uint32_t seconds = 0;

  static constexpr declaration declared{
    .id = feature_table(91),
    .name = "slow_mode",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "seconds", .most = seconds_max}, x.seconds);
  }
};

} // namespace jindou::keyed
