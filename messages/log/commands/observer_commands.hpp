#pragma once

#include "messages/basics/ids.hpp"
#include "messages/tables/observer_row.hpp"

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

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).names(x.uids, keyed::observer_row::observers_max);
  }

  bool operator==(const observers_add&) const = default;
};

/// Removes observers. A member among `uids` stays.
struct observers_remove {
  channel_key channel;
  std::vector<std::string> uids;

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).names(x.uids, keyed::observer_row::observers_max);
  }

  bool operator==(const observers_remove&) const = default;
};

} // namespace jindou::command
