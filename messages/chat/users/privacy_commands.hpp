#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/groups/commands/social_commands.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// The commands that protect users from other users. The replicas check their
/// limits, so calls on several nodes cannot exceed them.
namespace jindou::command {

/// Adds `target` to the deny list of the user `uid`, or removes it.
/// Errors: `too_large` if a new entry would exceed `entries_max`.
struct block_put {
  std::string uid;
  std::string target;
  bool blocked = false;
  std::uint32_t entries_max = 1'000;

  /// Returns the channel that has the list.
  channel_key channel() const {
    return {channel_type::person, uid};
  }

  static constexpr traits declared{
    .code = op{41},
    .level = 4,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).name(x.target).flag(x.blocked).number(x.entries_max);
  }

  bool operator==(const block_put&) const = default;
};

/// Counts `peers` toward the user's new contacts on the day of the entry. Each
/// peer counts once a day, so a retry costs nothing.
/// Errors: `too_many_contacts` beyond `contacts_max`. None is then counted.
struct contacts_charge {
  std::string uid;
  std::vector<std::string> peers;
  std::uint32_t contacts_max = 0;

  static constexpr traits declared{
    .code = op{42},
    .level = 4,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).names(x.peers, group_members_max).number(x.contacts_max);
  }

  bool operator==(const contacts_charge&) const = default;
};

/// Counts that `uid` adds `peers` to `group`, on the day of the entry. A group
/// counts once a day for each peer, so a retry costs nothing.
/// Errors: `too_many_contacts` if a peer would exceed `groups_max`. None is
///         then counted.
struct invitations_charge {
  std::string uid;
  channel_key group;
  std::vector<std::string> peers;
  std::uint32_t groups_max = 0;

  static constexpr traits declared{
    .code = op{59},
    .level = 5,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.group);
    f.names(x.peers, group_members_max).number(x.groups_max);
  }

  bool operator==(const invitations_charge&) const = default;
};

} // namespace jindou::command
