#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/groups/commands/social_commands.hpp"
#include "messages/chat/groups/tables/group_tables.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <optional>
#include <string>

/// The commands that decide who may enter a group and who may write in it.
/// They need feature level 4. `by` is as in `social_commands.hpp`.
namespace jindou::command {

/// Adds a user to an open group, at the user's own request.
/// Errors: those of `may_join`, `denied` if the user has been removed, and
///         `too_large` if the group has `members_max_of` members.
struct group_join {
  channel_key channel;
  std::string uid;

  static constexpr traits declared{
    .code = op{46},
    .level = 4,
    .notifies = notifies::channel,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.uid);
  }

  bool operator==(const group_join&) const = default;
};

/// Puts a member on the deny list, or takes a user off it. Unlike a change of
/// that list by the back end, it deletes no conversation.
/// Errors: those of `may_silence`, `not_found` if `uid` is not a member and the
///         group is not public, and `too_large` if the list has `silenced_max`
///         entries.
struct group_silence {
  /// The list keeps former members, so it needs its own limit.
  static constexpr std::uint64_t silenced_max = 1'000;

  channel_key channel;
  std::string by;
  std::string uid;
  bool silenced = false;

  static constexpr traits declared{
    .code = op{47},
    .level = 4,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).name(x.uid).flag(x.silenced);
  }

  bool operator==(const group_silence&) const = default;
};

/// Changes the settings of a group. Those without a value stay.
struct group_settings {
  channel_key channel;
  std::string by;
  std::optional<bool> read_only = {};
  std::optional<bool> open = {};

  /// Returns the `channel_flags` after this command.
  std::uint32_t applied_to(std::uint32_t flags) const;

  static constexpr traits declared{
    .code = op{48},
    .level = 4,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).maybe(x.read_only).maybe(x.open);
  }

  bool operator==(const group_settings&) const = default;
};

/// Turns rules of a group on and off, for the back end. The others stay. It
/// needs feature level 6.
/// Errors: those of `may_back_end_manage`.
struct group_rules_put {
  channel_key channel;
  keyed::chosen_rules rules;

  static constexpr traits declared{
    .code = op{66},
    .level = 6,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.rules.on).number(x.rules.off);
  }

  bool operator==(const group_rules_put&) const = default;
};

/// Freezes a group or lifts that, for the back end. A disbanded group takes it
/// too, because its members could still recall messages. It needs feature level
/// 7.
/// Errors: `unsupported` unless the channel is a group that exists.
struct group_freeze {
  channel_key channel;
  bool frozen = false;

  /// Returns the `channel_flags` after this command.
  std::uint32_t applied_to(std::uint32_t flags) const;

  static constexpr traits declared{
    .code = op{70},
    .level = 7,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).flag(x.frozen);
  }

  bool operator==(const group_freeze&) const = default;
};

/// Makes the messages of a group final or ends that, for the back end. It needs
/// feature level 9.
/// Errors: `unsupported` unless the channel is a group that exists.
struct finality_put {
  channel_key channel;
  bool on = false;

  /// Returns the `channel_flags` after this command.
  std::uint32_t applied_to(std::uint32_t flags) const;

  static constexpr traits declared{
    .code = op{79},
    .level = 9,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).flag(x.on);
  }

  bool operator==(const finality_put&) const = default;
};

/// Gives the `channel_flags::switches` in `mask` their `values`, and changes
/// the slow mode of a group. It makes the record of the channel if that is
/// missing. It needs feature level 10.
/// Errors: `invalid_argument` for a flag that `by` cannot set, or too many
///         seconds, and for a user those of `may_manage`.
struct flags_put {
  channel_key channel;
  std::uint32_t mask = 0;
  std::uint32_t values = 0;
  std::string by = {};
  /// 0 ends the slow mode.
  std::optional<std::uint32_t> slow_seconds = {};

  /// Returns the `channel_flags` after this command.
  std::uint32_t applied_to(std::uint32_t flags) const;

  static constexpr traits declared{
    .code = op{80},
    .level = 10,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.mask).number(x.values);
    f.name(x.by).maybe(x.slow_seconds);
  }

  bool operator==(const flags_put&) const = default;
};

/// Replaces the labels of a group, for the back end. Unlike a setting, they
/// give a group with its own id no roles. A disbanded group takes them too,
/// because it stays in the lists. It needs feature level 7.
/// Errors: `unsupported` unless the channel is a group that exists.
struct labels_put {
  channel_key channel;
  /// A label list; see `messages/chat/groups/labels.hpp`.
  std::string labels;

  static constexpr traits declared{
    .code = op{71},
    .level = 7,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.labels);
  }

  bool operator==(const labels_put&) const = default;
};

/// Disbands a group, for its owner.
/// Errors: those of `may_disband`.
struct group_disband {
  channel_key channel;
  std::string by;

  static constexpr traits declared{
    .code = op{49},
    .level = 4,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by);
  }

  bool operator==(const group_disband&) const = default;
};

/// Deletes a `removed_member_row` for an erasure. If the user was removed
/// before `before` and is no member again, a `kept_removal_row` replaces it. It
/// needs feature level 5.
struct removal_keep {
  channel_key channel;
  std::string uid;
  /// The start of the erasure, which also removes the user from open groups.
  /// Units: ms since 1970.
  std::uint64_t before = 0;

  static constexpr traits declared{
    .code = op{58},
    .level = 5,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.uid).number(x.before);
  }

  bool operator==(const removal_keep&) const = default;
};

} // namespace jindou::command
