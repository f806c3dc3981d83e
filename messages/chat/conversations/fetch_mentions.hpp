#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/conversations/mention_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

namespace jindou {

/// The users whom one user has blocked, sorted. Null means nobody.
using blocked_uids = std::shared_ptr<const std::vector<std::string>>;

/// Asks for the newest readable messages above `after` and up to `last` that
/// mention `uid` or all members.
/// Shape: the response has each message once, and the newest one first.
struct fetch_mentions {
  static constexpr std::size_t messages_max = 10;

  channel_key channel;
  std::string uid;
  message_seq after = 0;
  message_seq last = 0;
  reply_ptr<std::vector<keyed::mention_row>> answer;
  /// The messages of these senders are left out.
  blocked_uids blocked = {};
};

inline data_owner owner_of(const fetch_mentions& x) {
  return data_owner::channel(x.channel);
}

} // namespace jindou
