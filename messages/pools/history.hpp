#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou {

/// Asks for messages of one channel by range of seqs.
/// Shape: at most `limits::history_rows_max` rows; expired ones do not count.
struct history_range {
  enum class order : std::uint8_t {
    /// The newest `limit` of first...last.
    newest,
    /// The first `limit` of first...last.
    oldest,
  };
  channel_key channel;
  message_seq first = 1;
  /// 0 = the last message there is.
  message_seq last = 0;
  std::uint32_t limit = 0;
  history_range::order which = order::newest;
  /// Whose last message is asked for, too, if it is above `own_above`; empty =
  /// nobody's.
  std::string own_of = {};
  message_seq own_above = 0;
  /// In place of damaged or expired messages older ones down to here are found,
  /// too; 0: none below `first`.
  message_seq spare_from = 0;
  /// If true, the page also has the tombstones of deleted messages.
  bool with_deleted = false;
  /// If true, the response has `last_reaction`, `last_mention`, `observes`,
  /// `has_replies` and `may_hide_senders`.
  bool with_reaction_state = false;
  /// If true, it also has the expired messages that are not removed yet.
  bool with_expired = false;
};

/// The first seq that can be part of the answer.
inline message_seq oldest_of(const history_range& x) {
  return x.spare_from == 0 ? x.first : x.spare_from;
}

/// The messages found, ascending by seq.
struct history {
  std::vector<stored_message> messages;
  /// Last seq of the channel when the answer was made; 0 = never used.
  message_seq last_seq = 0;
  /// The last message that `own_of` sent to the channel, however long ago; 0 =
  /// none above `own_above`. Messages with `keeps_unread` do not count.
  message_seq own_seq = 0;
  /// Seqs that were looked at and whose messages are damaged, ascending. The
  /// page goes on behind them.
  std::vector<message_seq> missing = {};
  /// Retention has taken the messages up to here.
  message_seq hidden_to = 0;
  /// So many have expired behind all of `own_above`, `own_seq` and `hidden_to`,
  /// up to the newest seq of the page. Only with `own_of`.
  message_seq expired_unread = 0;
  /// So many of the other messages there count as read: system lines, quiet
  /// presses, and the messages of `own_of` with `keeps_unread`.
  message_seq quiet_lines = 0;
  /// The channel's last reaction number, and its last message that can mention
  /// anybody. While they are 0, no reactions or mentions need to be read.
  std::uint32_t last_reaction = 0;
  message_seq last_mention = 0;
  /// The last message of `own_of` above `own_above` if it has `keeps_unread`,
  /// or 0.
  message_seq own_kept_seq = 0;
  /// `own_of` is an observer of the group.
  bool observes = false;
  /// `own_of` is one, and the group has `alert_observers`.
  bool alerted = false;
  /// The label list of the group. Only with `own_of`.
  std::string labels = {};
  /// While it is false, no threads need to be read.
  bool has_replies = false;
  /// The imported messages up to here count as read for `own_of`.
  message_seq imported_to = 0;

  /// Returns the last message of `own_of` above `own_above`, of any kind, or 0.
  message_seq last_own_seq() const {
    return own_kept_seq != 0 ? own_kept_seq : own_seq;
  }
  /// While it is false, no sender is barred or silenced.
  bool may_hide_senders = false;
};

} // namespace jindou
