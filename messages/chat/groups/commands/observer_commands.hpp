#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/groups/tables/observer_row.hpp"
#include "messages/log/commands/traits.hpp"

#include <string>
#include <vector>

/// The commands with which the back end sets the observers of a group. They
/// need feature level 7. A `members_add` also makes an observer a member, and a
/// `members_remove` also removes one. Clearing the subscribers keeps them.
namespace jindou::command {

/// Makes users observers. A member among them leaves the members.
/// Errors: `not_found` if the channel is no stored group, and `too_large`
///         beyond `observer_row::observers_max`.
struct observers_add {
  channel_key channel;
  std::vector<std::string> uids;

  static constexpr traits declared{
    .code = op{68},
    .level = 7,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).names(x.uids, keyed::observer_row::observers_max);
  }

  bool operator==(const observers_add&) const = default;
};

/// Removes observers. A member among `uids` stays.
struct observers_remove {
  channel_key channel;
  std::vector<std::string> uids;

  static constexpr traits declared{
    .code = op{69},
    .level = 7,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).names(x.uids, keyed::observer_row::observers_max);
  }

  bool operator==(const observers_remove&) const = default;
};

/// Turns `alert_observers` on or off. Turning it on makes an announcement for
/// each observer. It needs feature level 8.
/// Errors: `unsupported` unless the channel is a group that exists.
struct alerts_put {
  channel_key channel;
  bool on = false;

  static constexpr traits declared{
    .code = op{75},
    .level = 8,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).flag(x.on);
  }

  bool operator==(const alerts_put&) const = default;
};

/// Adds subscribers like a `members_add`, and makes an announcement for each
/// one who was no member. It needs feature level 8.
/// Errors: `not_found` if the channel is no stored group.
struct members_assign {
  channel_key channel;
  std::vector<std::string> uids;

  static constexpr traits declared{
    .code = op{76},
    .level = 8,
    .notifies = notifies::channel,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).names(x.uids, keyed::observer_row::observers_max);
  }

  bool operator==(const members_assign&) const = default;
};

} // namespace jindou::command
