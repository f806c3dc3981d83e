#pragma once

#include "messages/basics/errc.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// The queries for the read rule.
namespace jindou {

/// Asks whether a user may read channels of any groups (`may_read`).
/// Shape: the response follows the order of `channels`. It has `errc::none`,
/// `errc::not_subscribed`, or the error of a group that cannot be read.
struct fetch_access {
  /// The applier checks this many channels in about a millisecond.
  static constexpr std::size_t channels_max = 500;

  std::string uid;
  std::vector<channel_key> channels;
  /// True if the user has a conversation of the kind `command` with each.
  bool of_commands = false;
  reply_ptr<std::vector<errc>> answer;
  /// If true, a group that the user only observes counts as not readable.
  bool without_observed = false;
  /// If true, that does not apply to a group with `alert_observers`.
  bool with_alerted = false;
};

/// Which messages of a channel a user may read.
struct reader_range {
  /// `errc::none`, `errc::not_subscribed`, or the error of a Raft group that
  /// cannot be read. The other members are valid only with `errc::none`.
  errc access = errc::none;
  /// The user has deleted the conversation up to this message.
  message_seq deleted_at = 0;
  /// The last message before the membership, and the time of the join. Both are
  /// 0 for a reader who needs no subscription. Units: ms since 1970.
  message_seq joined_after = 0;
  std::uint64_t joined_at_ms = 0;
  /// The channel is a group with `public_read`.
  bool is_public = false;
};

/// Like `fetch_access`, and asks also where the user's history begins. One
/// query has both, so that a user who leaves or joins meanwhile cannot get the
/// access of one moment with the position of another.
/// Shape: the response follows the order of `channels`.
struct fetch_reader_ranges {
  std::string uid;
  std::vector<channel_key> channels;
  /// If false, the response has 0 for the join.
  bool with_joins = false;
  reply_ptr<std::vector<reader_range>> answer;
};

} // namespace jindou
