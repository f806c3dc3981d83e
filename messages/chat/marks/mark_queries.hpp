#pragma once

#include "messages/basics/errc.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/marks/receipt.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The queries for read and delivery marks. In each of them, `members_max` is
/// the size up to which a group has receipts. With `since_join`, a receipt
/// does not count for the messages from before the membership.
namespace jindou {

/// What decides on the effect of a user's mark in one chat.
struct mark_facts {
  /// If it is false, the other members are 0.
  bool readable = false;
  std::uint32_t chan_no = 0;
  /// It is also 0 if all messages are hidden.
  message_seq last_seq = 0;
  /// The read position of the user's conversation, if there is one.
  std::optional<message_seq> read_to = {};
  /// True if the user has no conversation because of the deny list.
  bool denied = false;
  /// The user's receipt. A large group has none, and an observer has none.
  std::optional<receipt> stored = {};
  /// True if the user has set `hide_read_marks`.
  bool hides_reading = false;
};

struct chat_of_user {
  std::string uid;
  channel_key channel;
};

/// Shape: the response follows the order of `chats`.
/// Errors: those of a Raft group that cannot be read.
struct fetch_mark_facts {
  std::vector<chat_of_user> chats;
  std::uint32_t members_max = 0;
  reply_ptr<std::vector<mark_facts>> answer;
};

/// The positions of a conversation without unread messages.
struct fully_read {
  message_seq read_to = 0;
  message_seq deleted_at = 0;
};

/// Asks whether users have read their chats to the end. It reads no message, so
/// it is much cheaper than counting the unread ones.
/// Shape: the response follows the order of `chats`. It has no value if the
/// user may not read the chat, or if only a count can tell.
struct fetch_fully_read {
  std::vector<chat_of_user> chats;
  reply_ptr<std::vector<std::optional<fully_read>>> answer;
};

struct receipt_list {
  /// One for each current member, sorted by uid. Empty if `too_large`.
  std::vector<receipt> receipts = {};
  std::uint64_t member_count = 0;
  bool too_large = false;
};

struct fetch_receipts {
  channel_key channel;
  std::uint32_t members_max = 0;
  reply_ptr<receipt_list> answer;
  bool since_join = false;
};

/// The receipts that have newly passed messages of one sender.
struct sender_receipts {
  std::string sender;
  std::vector<receipt> receipts = {};
};

/// Asks which members have sent the messages that receipts have newly passed.
/// If there are many such messages, the response names each member who has
/// written since the first of them.
struct fetch_receipt_senders {
  channel_key channel;
  std::vector<raised_receipt> raised;
  reply_ptr<std::vector<sender_receipts>> answer;
  bool since_join = false;
  /// If it is true, only user groups and chats of two users have a response.
  bool hides_members = false;
};

data_owners owner_of(const fetch_mark_facts& x);
data_owners owner_of(const fetch_fully_read& x);

inline data_owner owner_of(const fetch_receipts& x) {
  return data_owner::channel(x.channel);
}

inline data_owner owner_of(const fetch_receipt_senders& x) {
  return data_owner::channel(x.channel);
}

} // namespace jindou
