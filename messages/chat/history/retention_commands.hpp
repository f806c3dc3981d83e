#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::command {

/// Hides a channel's messages up to the sequence number `to` from all reads. If
/// `to` is 0, the command purges the channel: it hides all messages regardless
/// of the policy, and deletes their streams immediately.
/// Errors: `not_allowed` if the channel's policy has changed since the command
/// was created.
struct messages_hide {
  channel_key channel;
  std::uint32_t to = 0;
  /// The retention policy on which this command is based, encoded by
  /// `policy_value`.
  std::string policy;

  static constexpr traits declared{
    .code = op{16},
    .level = 1,
    .notifies = notifies::revision,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.to).name(x.policy);
  }

  bool operator==(const messages_hide&) const = default;
};

/// Removes a channel's messages up to the sequence number `to`, so that their
/// rows can be deleted from disk. An earlier command has already hidden these
/// messages from reads.
/// Shape: the command covers at most `removed_rows_max` messages, all in the
/// part of the log that replication no longer needs (see `log_trim`).
struct messages_remove {
  std::uint32_t chan_no = 0;
  std::uint32_t to = 0;
  /// The `client_msg_no` of each removed message that is streamed.
  std::vector<std::string> streamed;

  static constexpr traits declared{
    .code = op{17},
    .level = 1,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.number(x.chan_no).number(x.to).names(x.streamed);
  }

  bool operator==(const messages_remove&) const = default;
};

/// Removes one expired message, which is stored in the log entry `index`.
struct message_expire {
  std::uint32_t chan_no = 0;
  message_seq seq = 0;
  std::uint64_t index = 0;
  jindou::message_id message_id = 0;
  /// The message's `client_msg_no`. It is set only if the message is streamed.
  std::string client_msg_no;

  static constexpr traits declared{
    .code = op{18},
    .level = 1,
    .notifies = notifies::revision,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.number(x.chan_no).number(x.seq).number(x.index).number(x.message_id);
    f.name(x.client_msg_no);
  }

  bool operator==(const message_expire&) const = default;
};

/// Records that every member has the log beyond the index `to`. After that, no
/// node can fetch the entries up to `to` for replication. The entries in that
/// range that stored no message are deleted.
/// Shape: `to` is at most `trimmed_entries_max` beyond the previous trim.
struct log_trim {
  std::uint64_t to = 0;

  static constexpr traits declared{
    .code = op{19},
    .level = 1,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.number(x.to);
  }

  bool operator==(const log_trim&) const = default;
};

} // namespace jindou::command
