#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <span>
#include <string>

/// The commands that make the sanctions of a group hold. They need feature
/// level 11. `by` is as in `social_commands.hpp`.
namespace jindou::command {

struct any;

/// Returns the users whom a command makes members or observers, unless they
/// enter by themselves. It does not look into a `group_put`.
std::span<const std::string> users_added_by(const any& x);

/// Takes users out of that list.
void skip_in_addition(any& x, std::span<const std::string> sorted_uids);

/// Bars a user from a group, or ends that. It removes no member.
/// Errors: those of `may_bar`, and `too_large` if the group has too many bars.
struct bar_put {
  channel_key channel;
  std::string by;
  std::string uid;
  bool barred = false;

  static constexpr traits declared{
    .code = op{91},
    .level = 11,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).name(x.uid).flag(x.barred);
  }

  bool operator==(const bar_put&) const = default;
};

/// For an erasure, puts a user's bar, removal and decline under the hash of the
/// uid, and deletes the rows that have shown them. It replaces `removal_keep`.
struct sanctions_keep {
  channel_key channel;
  std::string uid;
  /// The start of the erasure, whose own removals are no sanctions.
  /// Units: ms since 1970.
  std::uint64_t before = 0;

  static constexpr traits declared{
    .code = op{92},
    .level = 11,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.uid).number(x.before);
  }

  bool operator==(const sanctions_keep&) const = default;
};

} // namespace jindou::command
