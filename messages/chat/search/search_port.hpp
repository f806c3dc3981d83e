#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// The requests to the search index of a node, and its responses.
namespace jindou {

/// Selects the messages that meet all conditions, and one page of them. The
/// order is by time, then by the place in `channels`, then by sequence number.
/// The newest message is the first.
struct text_query {
  struct scope {
    channel_key channel;
    /// Only messages with a higher sequence number are searched.
    message_seq after = 0;
  };

  std::vector<scope> channels;
  /// The terms for each of `search::payload_keys`. A message matches if one key
  /// has terms, and its text has all of them. If the list is empty, every
  /// message matches.
  std::vector<std::vector<std::string>> terms = {};
  /// The allowed values of `type` in the payload, sorted. Empty allows any.
  std::vector<std::int64_t> types = {};
  /// An empty sender or topic allows any.
  std::string from_uid = {};
  std::string topic = {};
  /// Both ends count. Units: ms since 1970.
  std::uint64_t first_time = 0;
  std::uint64_t last_time = UINT64_MAX;
  std::size_t skip = 0;
  std::size_t limit = 20;
};

struct text_hits {
  struct hit {
    /// The place in `text_query::channels`.
    std::size_t channel = 0;
    message_seq seq = 0;

    bool operator==(const hit&) const = default;
  };

  std::vector<hit> page;
  std::uint64_t total = 0;
  /// True if the index lags in a Raft group that the query has read.
  bool incomplete = false;
  /// If it is not 0, the search has not run, because its user has used up the
  /// share of the index. A search after this time will run.
  std::int64_t wait_ms = 0;
};

/// Asks the index for all matching messages that this node has applied.
/// Errors: `busy` if too many searches wait, `unknown` after `search.time-max`,
///         `unavailable` if the index cannot be read.
struct text_search {
  text_query query;
  reply_ptr<text_hits> answer;
  /// The user whose share it uses. It is empty for the back end.
  std::string user = {};
};

inline data_owners owner_of(const text_search& x) {
  data_owners res;
  res.reserve(x.query.channels.size());
  for (const auto& one : x.query.channels)
    res.push_back(data_owner::channel(one.channel));
  return res;
}

struct search_status {
  bool on = false;
  /// False while the index is being built or cannot keep up.
  bool complete = false;
  /// True while the index takes no messages, because the disk is nearly full.
  bool paused = false;
  /// The number of applied log entries that the index has not read yet.
  std::uint64_t lag = 0;
  std::uint64_t bytes = 0;
};

} // namespace jindou
