#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// The query for the stored facts on which the presence of a user depends.
namespace jindou {

struct presence_question {
  std::string uid;
  /// If it is not empty, the question is also whether this user may watch `uid`
  /// because of `channel`, which is a stored id.
  std::string watcher = {};
  channel_key channel = {};
  /// Asks for `presence_facts::offline_s` and `erased_s`.
  bool with_times = false;
};

struct presence_facts {
  /// The error of a Raft group that cannot be read.
  errc error = errc::none;
  bool watcher_may_read = false;
  /// It is false for an observer, whom the chat must not reveal.
  bool user_may_read = false;
  /// The user has sent a stored message to the channel.
  bool has_written = false;
  /// The watcher is on the user's deny list.
  bool denied = false;
  /// The user's profile has `hide_presence`.
  bool hidden = false;
  /// The stored "last seen" time, or 0. Units: seconds since 1970.
  std::int64_t offline_s = 0;
  /// When the user's erasure ended, or 0. It is INT64_MAX while it runs.
  /// Units: seconds since 1970.
  std::int64_t erased_s = 0;
};

/// The privacy rule of presence. Other users can add anybody to a group, and
/// can write to anybody. So only a message of the watched user shows that the
/// user takes part in the chat. Pure.
constexpr bool may_watch(const presence_facts& x) {
  return x.error == errc::none && x.watcher_may_read && x.user_may_read
         && x.has_written && !x.denied && !x.hidden;
}

/// Shape: the response follows the order of `questions`.
struct fetch_presence {
  /// The applier answers this many questions in about a millisecond.
  static constexpr std::size_t questions_max = 50;

  std::vector<presence_question> questions;
  reply_ptr<std::vector<presence_facts>> answer;
};

data_owners owner_of(const presence_question& x);
data_owners owner_of(const fetch_presence& x);

} // namespace jindou
