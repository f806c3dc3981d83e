#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The queries with which a device learns what has changed while it was away.
namespace jindou {

/// One log index for each Raft group that stores users and channels, from group
/// 1 on. 0 means that nothing is known of a group.
using group_positions = std::vector<std::uint64_t>;

/// Returns the position of a group, or 0 if `all` has none.
inline std::uint64_t position_in(const group_positions& all, group_id group) {
  return group >= 1 && group <= all.size() ? all[group - 1] : 0;
}

/// Asks how far this node has applied the log of each group. A group that is
/// corrupt or below feature level 3 has the position 0.
struct fetch_positions {
  std::size_t groups = 0;
  reply_ptr<group_positions> answer;
};

/// One Raft term for each of the groups in `group_positions`. 0 means unknown.
using group_terms = std::vector<std::uint64_t>;

/// Asks for the terms of the entries at `positions`. A node knows them only for
/// applied entries of the most recent terms.
struct fetch_terms {
  group_positions positions;
  reply_ptr<group_terms> answer;
};

/// What has changed in one chat of a user.
struct chat_news {
  bool messages = false;
  bool extras = false;
  bool profile = false;
  bool members = false;
  /// The user's read position, deletion or settings.
  bool conversation = false;
  /// Somebody may have been removed from the subscribers.
  bool removal = false;
  bool receipts = false;
  /// `extras_page::latest` of the channel. It is set only if `any` is true.
  change_number extra_version = 0;
  /// In a full list, it is true if the channel has ever had a reaction.
  bool reactions = false;
  /// In a full list, it is true if the channel has ever had a pin.
  bool pins = false;
  /// `pin_state_row::version`.
  std::uint64_t pin_version = 0;
  /// `erased_group_row::generation`. It is set only if `any` is true.
  std::uint64_t generation = 0;

  bool any() const {
    return messages || extras || profile || members || conversation || receipts
           || reactions || pins;
  }
};

/// Asks what has changed in chats of a user after the positions `after`. In a
/// group without a position, everything counts as changed.
/// Shape: the response follows the order of `channels`.
/// Errors: those of a group that cannot be read.
struct fetch_chat_news {
  /// The applier checks this many chats in a few milliseconds.
  static constexpr std::size_t channels_max = 128;

  std::string uid;
  std::vector<channel_key> channels;
  group_positions after;
  reply_ptr<std::vector<chat_news>> answer;
};

struct chat_candidates {
  /// Sorted. There are at most `fetch_chat_news::channels_max`.
  std::vector<conversation_view> chats = {};
  /// If it has a value, the next query continues after this channel.
  std::optional<channel_key> next = {};
  std::size_t rows_read = 0;
};

/// Asks for those of a user's chats after `passed` that can have news after the
/// positions `after`. It covers what this node has applied, so a group in which
/// the node may lag needs the position 0.
struct fetch_chat_candidates {
  std::string uid;
  group_positions after;
  channel_key passed;
  reply_ptr<chat_candidates> answer;
};

struct left_chats {
  /// False if the store no longer knows all of them.
  bool complete = true;
  /// Sorted. The user has no conversation with any of them.
  std::vector<channel_key> channels = {};
};

/// Asks which conversations a user has lost after a position of their group.
struct fetch_left_chats {
  std::string uid;
  std::uint64_t after = 0;
  reply_ptr<left_chats> answer;
};

/// The result of a streamed message.
struct finished_stream {
  std::string text;
  std::uint8_t end_reason = 0;
};

/// The latest change of a message: an edit, a deletion or the end of a stream.
struct message_extra {
  change_number change = 0;
  /// Its `updated` is the time of the change.
  stored_message message;
  std::optional<finished_stream> stream = {};
};

struct extras_page {
  /// Ascending by `change`.
  std::vector<message_extra> extras;
  /// The next page continues after this number.
  change_number passed = 0;
  /// The number of the channel's last change. Purges and expiries count too.
  change_number latest = 0;
  /// Retention or a purge has hidden the messages up to here.
  message_seq hidden_to = 0;
};

/// Asks for the changes of a channel's messages after a change number.
/// Shape: `limit` is at least 1.
struct fetch_extras {
  channel_key channel;
  change_number after = 0;
  std::size_t limit = 0;
  reply_ptr<extras_page> answer;
};

/// Returns the channel under which the profile of a chat is stored. For a
/// one-to-one chat, that is the peer of `uid`.
channel_key profile_channel_of(const channel_key& chat, std::string_view uid);

inline data_owners owner_of(const fetch_positions&) {
  return data_owner::all();
}

inline data_owners owner_of(const fetch_terms&) {
  return data_owner::all();
}

data_owners owner_of(const fetch_chat_news& x);

inline data_owner owner_of(const fetch_chat_candidates& x) {
  return data_owner::user(x.uid);
}

inline data_owner owner_of(const fetch_left_chats& x) {
  return data_owner::user(x.uid);
}

inline data_owner owner_of(const fetch_extras& x) {
  return data_owner::channel(x.channel);
}

} // namespace jindou
