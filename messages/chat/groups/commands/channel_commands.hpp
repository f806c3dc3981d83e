#pragma once

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// The commands that change the record and the lists of a channel.
namespace jindou::command {

/// Makes or overwrites a channel record. With `only_if_missing` an existing
/// record keeps its flags.
struct channel_put {
  channel_key channel;
  std::uint32_t flags = 0;
  bool only_if_missing = false;

  static constexpr traits declared{
    .code = op{2},
    .level = 1,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.flags).flag(x.only_if_missing);
  }

  bool operator==(const channel_put&) const = default;
};

/// Like `channel_put`, but changes only `flag`. See `after_change`.
struct flag_put {
  channel_key channel;
  std::uint32_t flag = 0;
  bool on = false;

  /// Returns the command that has the same effect on a record with `flags`.
  channel_put applied_to(std::uint32_t flags) const {
    return {channel, channel_flags::after_change(flags, flag, on)};
  }

  static constexpr traits declared{
    .code = op{38},
    .level = 4,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.flag).flag(x.on);
  }

  bool operator==(const flag_put&) const = default;
};

/// Sets the disband flag if a record exists.
struct channel_disband {
  channel_key channel;

  static constexpr traits declared{
    .code = op{3},
    .level = 1,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel);
  }

  bool operator==(const channel_disband&) const = default;
};

/// Adds uids to a list; those on it stay as they are. With `reset` the list is
/// emptied first, in the same step.
/// Shape: at most `limits::uids_per_command_max` uids.
struct members_add {
  channel_key channel;
  command::list list = command::list::subscriber;
  bool reset = false;
  std::vector<std::string> uids;
  /// Names a reset of many commands, in each of them; 0: this one stands alone.
  /// Behind another reset of the list the rest is refused with `not_found`:
  /// two nodes that replace one list at once would leave a mixture.
  std::uint64_t reset_id = 0;

  static constexpr traits declared{
    .code = op{4},
    .level = 1,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).list(x.list).flag(x.reset).names(x.uids);
    f.trailing(x.reset_id);
  }

  bool operator==(const members_add&) const = default;
};

/// Removes uids from a list.
struct members_remove {
  channel_key channel;
  command::list list = command::list::subscriber;
  std::vector<std::string> uids;

  static constexpr traits declared{
    .code = op{5},
    .level = 1,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).list(x.list).names(x.uids);
  }

  bool operator==(const members_remove&) const = default;
};

/// Empties a list.
struct members_clear {
  channel_key channel;
  command::list list = command::list::subscriber;

  static constexpr traits declared{
    .code = op{6},
    .level = 1,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).list(x.list);
  }

  bool operator==(const members_clear&) const = default;
};

} // namespace jindou::command
