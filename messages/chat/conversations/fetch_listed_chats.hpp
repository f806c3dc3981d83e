#pragma once

#include "messages/basics/reply.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou {

/// How the list of a user shows one chat. See `policy::attention`.
struct listed_chat {
  bool is_listed = false;
  bool is_archived = false;
  bool is_unread = false;
  /// Those of the channel.
  std::uint32_t flags = 0;
  bool is_alerting = false;
  /// True if the user may read the chat, and has deleted it.
  bool is_deleted = false;
  /// The chat has a message that the user has not deleted.
  bool has_messages = false;
};

/// Asks how the list of a user shows some of its chats. Positions decide, so it
/// reads a message only for its lifetime.
/// Shape: the response follows the order of `chats`. A chat whose Raft group
/// cannot be read is not listed.
struct fetch_listed_chats {
  /// The applier looks up this many chats in about two milliseconds.
  static constexpr std::size_t chats_max = 250;

  std::string uid;
  std::vector<conversation_view> chats;
  /// If true, the messages from before the user's join do not count.
  bool since_join = false;
  reply_ptr<std::vector<listed_chat>> answer = {};
};

data_owners owner_of(const fetch_listed_chats& x);

} // namespace jindou
