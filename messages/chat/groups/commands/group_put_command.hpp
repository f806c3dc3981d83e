#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

/// The commands that change a whole group in one entry. They need feature level
/// 9. See docs/adr/0021-one-entry-sets-a-group.md.
namespace jindou::command {

/// Applies other commands of one group, its *steps*, in their order. It makes
/// no announcement for a user who must first get the chat unread, and stores a
/// `due_alert_row` instead.
///
/// The proposer must plan steps that succeed. A replica cannot take a step
/// back, so it stops at a rejected one. `applied::changed` is the number of
/// steps before that.
/// Errors: `version_conflict`, `invalid_argument` if a step changes no group or
///         another one, those of `staff_put`, and those of the first step.
struct group_put {
  /// The record of a step.
  struct step {
    byte_vector record;

    static void fields(auto& x, auto& f) {
      f.value(x.record);
    }

    bool operator==(const step&) const = default;
  };

  static constexpr std::size_t steps_max = 64;
  /// The limit for the steps that can cause the webhook `channel.changed`. An
  /// entry has 32 change numbers, and a succession needs the last two.
  static constexpr std::size_t steps_with_events_max = 30;
  /// As `read_version`, it passes for every group.
  static constexpr std::uint64_t any_version = UINT64_MAX;

  channel_key channel;
  /// The `group_version_row` from which the steps were planned, or 0.
  std::uint64_t read_version = any_version;
  std::vector<step> steps = {};
  /// If a step turns `alert_observers` on, all observers get the chat unread.
  bool alerts_again = false;
  /// The proposer's options hide the messages from before a user has joined.
  bool history_since_join = false;

  static constexpr traits declared{
    .code = op{77},
    .level = 9,
    .notifies = notifies::channel,
    .erased = erased::if_rejected,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.read_version).items(x.steps, steps_max);
    f.flag(x.alerts_again).flag(x.history_since_join);
  }

  bool operator==(const group_put&) const = default;
};

/// Returns `x` with these steps.
/// Errors: `too_large` if one entry cannot hold them.
result<group_put> with_steps(group_put x, std::span<const any> steps);

/// Returns no step if one is malformed or a `group_put` itself.
sequence steps_of(const group_put& x);

/// Replaces the `due_alert_row`s of some users by their announcements. A row
/// from another entry than the named one stays.
struct announcements_put {
  struct item {
    std::string uid;
    std::uint64_t position = 0;

    static void fields(auto& x, auto& f) {
      f.name(x.uid).number(x.position);
    }

    bool operator==(const item&) const = default;
  };

  static constexpr std::size_t items_max = 500;

  channel_key channel;
  std::vector<item> items = {};

  static constexpr traits declared{
    .code = op{78},
    .level = 9,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).items(x.items, items_max);
  }

  bool operator==(const announcements_put&) const = default;
};

} // namespace jindou::command
