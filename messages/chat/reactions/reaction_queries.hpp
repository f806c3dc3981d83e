#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/polls/poll_tables.hpp"
#include "messages/chat/reactions/reaction_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

/// The queries for reactions.
namespace jindou {

struct emoji_total {
  std::string emoji = {};
  std::uint32_t users = 0;
  /// True if the reader is one of them.
  bool own = false;
};

/// The reactions to one message, without their users.
struct reaction_totals {
  static constexpr std::size_t top_max = 20;

  message_seq seq = 0;
  /// The last reaction number of the channel at the time of the read, or 0.
  std::uint32_t number = 0;
  std::uint32_t users = 0;
  /// The most frequent emoji in descending order, and that of the reader.
  std::vector<emoji_total> top = {};
};

struct message_reactions {
  /// Sorted by message. Removed reactions are left out.
  std::vector<keyed::reaction_row> rows = {};
  /// The response covers so many of the first messages, and at least one.
  std::size_t covered = 0;
  /// A tallied message has these instead of rows.
  std::vector<reaction_totals> totals = {};
};

/// Asks for the reactions to as many of some messages as can be read quickly.
/// Shape: `seqs` is sorted.
struct fetch_reactions {
  channel_key channel;
  std::vector<message_seq> seqs;
  reply_ptr<message_reactions> answer;
  /// The user whose reaction the totals mark. It can be empty.
  std::string reader = {};
};

struct reaction_page {
  /// Ascending by reaction number.
  std::vector<keyed::reaction_row> rows = {};
  /// The next page continues after this number.
  std::uint32_t passed = 0;
  /// The last reaction number of the channel.
  std::uint32_t latest = 0;
  /// The polls that have changed.
  std::vector<keyed::poll_row> polls = {};
  /// Those of the tallied messages that have a row without a uid.
  std::vector<reaction_totals> totals = {};
};

/// Asks for the reactions that have changed after a reaction number. If that is
/// above the channel's last number, the page begins with the first reaction.
/// Shape: `limit` is from 1 to 100.
struct fetch_reaction_feed {
  channel_key channel;
  std::uint32_t after = 0;
  std::size_t limit = 0;
  /// The reactions to the messages up to this one are left out.
  message_seq hidden_to = 0;
  reply_ptr<reaction_page> answer;
  /// As in `fetch_reactions`.
  std::string reader = {};
};

/// Asks for the same changes, but with totals for every message, and no rows.
struct fetch_changed_totals {
  channel_key channel;
  std::uint32_t after = 0;
  reply_ptr<reaction_page> answer = {};
};

struct reaction_news {
  /// Readers to whom the feed shows the same rows.
  struct audience {
    std::vector<keyed::reaction_row> rows = {};
    std::vector<keyed::poll_row> polls = {};
    std::vector<std::string> uids = {};
  };

  /// False if a notice cannot carry the changes. It then has no audiences.
  bool fits = false;
  /// The last reaction number of the channel.
  std::uint32_t latest = 0;
  /// The number of members, on all pages.
  std::size_t members = 0;
  std::vector<audience> audiences = {};
  /// The next page continues after this member. It is empty at the end.
  std::string next = {};
};

/// Asks what the feed shows after a reaction number, to each connected reader
/// of a group or a chat of two.
struct fetch_reaction_news {
  /// The changes do not fit if they are more, or if the group is larger.
  static constexpr std::size_t rows_max = 20;
  static constexpr std::size_t members_max = 2'000;
  /// The applier checks this many readers in about 2 ms.
  static constexpr std::size_t page_size = 200;

  channel_key channel;
  std::uint32_t after = 0;
  /// The applier calls it on its own thread, while it holds no lock.
  std::function<bool(const std::string& uid)> is_online = {};
  /// True if members do not see the messages from before their join.
  bool since_join = false;
  /// True if readers do not see the reactions of users whom they have blocked.
  bool with_blocks = false;
  /// The `next` of the previous page. The first page also has the observers.
  std::string after_member = {};
  reply_ptr<reaction_news> answer = {};
};

inline data_owner owner_of(const fetch_reactions& x) {
  return data_owner::channel(x.channel);
}

inline data_owner owner_of(const fetch_reaction_feed& x) {
  return data_owner::channel(x.channel);
}

inline data_owner owner_of(const fetch_changed_totals& x) {
  return data_owner::channel(x.channel);
}

/// The readers' own groups are read as far as this node has applied them.
inline data_owner owner_of(const fetch_reaction_news& x) {
  return data_owner::channel(x.channel);
}

} // namespace jindou
