#pragma once

#include "messages/basics/ids.hpp"
#include "messages/limits.hpp"

#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Names the group that keeps a user.
using group_of_user = std::function<group_id(std::string_view uid)>;

/// Makes commands for many users: each as `what` says, but with `uids`, split
/// so that it names users of one group and no more of them than it may. Pure.
template <class Command>
std::vector<std::pair<group_id, Command>>
by_group(const Command& what, std::span<const std::string> uids,
         const group_of_user& group_of) {
  std::vector<std::pair<group_id, Command>> res;
  std::map<group_id, std::size_t> open; // the command that is not full
  for (const auto& uid : uids) {
    auto group = group_of(uid);
    auto [i, fresh] = open.try_emplace(group, res.size());
    if (!fresh
        && res[i->second].second.uids.size() == limits::uids_per_command_max) {
      i->second = res.size();
      fresh = true;
    }
    if (fresh)
      res.emplace_back(group, what);
    res[i->second].second.uids.push_back(uid);
  }
  return res;
}

} // namespace jindou::actors
