#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/push/push_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// The queries for the stored facts on which a push to a device depends.
namespace jindou {

/// Asks about one receiver, one chat and some of its messages.
struct push_question {
  struct item {
    message_seq seq = 0;
    /// The sender of the message, or the user who has reacted to it.
    std::string from_uid;
    bool is_reaction = false;
  };

  std::string uid;
  /// The stored id.
  channel_key channel;
  std::vector<item> items = {};
  /// If true, the response has `push_facts::counts`.
  bool with_count = false;
  /// If true, the response has `push_facts::registrations`.
  bool with_registrations = false;
  /// If true, a user without a registration gets no other facts.
  bool needs_registration = false;
};

struct push_facts {
  struct item {
    /// The receiver has blocked `from_uid`.
    bool blocked = false;
    /// The current reaction of `from_uid`, if the question was about one.
    std::string emoji = {};
  };

  /// The error of a Raft group that cannot be read.
  errc error = errc::none;
  bool may_read = false;
  bool banned = false;
  /// The erasure of the receiver is running.
  bool erased = false;
  bool muted = false;
  /// The last message before the receiver's membership. It is 0 if an
  /// announcement has covered the earlier ones, and the receiver may read them.
  message_seq joined_after = 0;
  /// The receiver has read, deleted or answered the messages up to this one.
  message_seq read_to = 0;
  /// Shape: it follows the order of `push_question::items`.
  std::vector<item> items = {};
  /// The receiver has deleted the chat up to this message.
  message_seq deleted_to = 0;
  /// When the receiver last read or deleted the chat. Units: ms since 1970.
  std::int64_t marked_ms = 0;
  /// The chat is alerting. See `policy::attention`.
  bool counts = false;
  /// The receiver is an observer who is not alerted. `may_read` is false then.
  bool only_observes = false;
  /// It includes those that have ended, or whose token another user has taken.
  std::vector<push_registration> registrations = {};
};

/// Shape: the response follows the order of `questions`.
struct fetch_push_facts {
  /// The applier answers this many questions in about a millisecond.
  static constexpr std::size_t questions_max = 50;

  std::vector<push_question> questions;
  reply_ptr<std::vector<push_facts>> answer;
};

/// One chat of a user, as far as the badge depends on it.
struct badge_chat {
  /// The id of the newest message. A newer message has a higher id.
  message_id last_id = 0;
  /// The chat is alerting.
  bool counts = false;
  channel_key channel = {};
};

struct badge_page {
  /// It has only listed chats with messages, in which the user gets alerts.
  std::vector<badge_chat> chats = {};
  /// The next page continues after this channel. Its id is empty at the end.
  channel_key next = {};
  /// A position among the changes of this node, for `changed_after`. The page
  /// is at least as new. If `has_more_changes`, it covers no later change.
  std::uint64_t position = 0;
  bool has_more_changes = false;
  /// The node has forgotten changes after `changed_after`. The page is empty.
  bool is_too_old = false;
};

/// Asks for the chats of a user whose channels sort after `after`. With
/// `changed_after`, it asks for `channels` and the changed chats instead.
struct fetch_badge_page {
  /// The applier looks up this many chats in about a millisecond.
  static constexpr std::size_t chats_max = 100;

  std::string uid;
  channel_key after;
  reply_ptr<badge_page> answer;
  /// The `position` of an earlier page, or 0.
  std::uint64_t changed_after = 0;
  std::vector<channel_key> channels = {};
};

data_owners owner_of(const fetch_push_facts& x);

/// The channels are read as far as this node has applied their groups.
inline data_owner owner_of(const fetch_badge_page& x) {
  return data_owner::user(x.uid);
}

} // namespace jindou
