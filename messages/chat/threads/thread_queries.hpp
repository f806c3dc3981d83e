#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <string>
#include <vector>

/// The queries for threads.
namespace jindou {

/// A reply has `root`. A root has the other two numbers.
struct thread_role {
  message_seq seq = 0;
  message_seq root = 0;
  std::size_t replies = 0;
  message_seq last_reply = 0;
};

struct thread_roles {
  /// It has only the messages that are in a thread.
  std::vector<thread_role> all = {};
  /// The response covers so many of the first messages, and at least one.
  std::size_t covered = 0;
};

/// Asks for the roles of as many of some messages as can be read quickly.
/// Shape: `seqs` is sorted. The reader may see these messages, and so all later
/// ones.
struct fetch_thread_roles {
  channel_key channel;
  std::vector<message_seq> seqs;
  reply_ptr<thread_roles> answer;
};

struct thread_page {
  message_seq root = 0;
  /// The number of readable replies in the whole thread.
  std::size_t replies = 0;
  /// Ascending. It can have replies whose lifetime has ended.
  std::vector<message_seq> seqs = {};
  bool more = false;
};

/// Asks for the first `limit` replies above `after`, in the thread of which the
/// message `seq` is the root or a reply.
struct fetch_thread {
  channel_key channel;
  message_seq seq = 0;
  message_seq after = 0;
  std::size_t limit = 0;
  /// The response reveals nothing of the messages up to this one.
  message_seq hidden_to = 0;
  reply_ptr<thread_page> answer = {};
};

/// The users for whom a reply counts as a mention.
struct reply_receivers {
  /// The limit for the writers of the thread, besides the author of its root.
  static constexpr std::size_t writers_max = 10;

  std::vector<std::string> uids = {};
  /// The reply is a quiet press. `uids` has at most the sender of the card, and
  /// nobody else is notified.
  bool is_quiet = false;
};

/// Asks who has sent the root of the reply `seq`, and the last replies before
/// it. A press is no writing, and does not reach those writers. The response is
/// empty if the message is no reply.
struct fetch_reply_receivers {
  channel_key channel;
  message_seq seq = 0;
  reply_ptr<reply_receivers> answer = {};
};

inline data_owner owner_of(const fetch_thread_roles& x) {
  return data_owner::channel(x.channel);
}

inline data_owner owner_of(const fetch_thread& x) {
  return data_owner::channel(x.channel);
}

inline data_owner owner_of(const fetch_reply_receivers& x) {
  return data_owner::channel(x.channel);
}

} // namespace jindou
