#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace jindou {

/// Asks for the public groups of one Raft group to which a user has written as
/// a watcher.
struct fetch_watcher_chats {
  static constexpr std::size_t chats_max = 1'000;

  group_id group = 0;
  std::string uid;
  reply_ptr<std::vector<channel_key>> answer = {};
};

inline data_owner owner_of(const fetch_watcher_chats& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
