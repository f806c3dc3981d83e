#pragma once

#include "messages/basics/ids.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::command {

/// Hides the messages of a channel up to seq `to` from all reads; 0: all that
/// it has, whatever its policy, and their streams go at once. Errors:
/// `not_allowed` if the policy has changed meanwhile.
struct messages_hide {
  channel_key channel;
  std::uint32_t to = 0;
  /// The `policy_value` that says so.
  std::string policy;

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.to).name(x.policy);
  }

  bool operator==(const messages_hide&) const = default;
};

/// Gives up the rows of hidden messages up to seq `to`.
/// Shape: at most `removed_rows_max`, all in the part of the log that is
/// trimmed.
struct messages_remove {
  std::uint32_t chan_no = 0;
  std::uint32_t to = 0;
  /// Client message numbers of those that have streams.
  std::vector<std::string> streamed;

  static void fields(auto& x, auto& f) {
    f.number(x.chan_no).number(x.to).names(x.streamed);
  }

  bool operator==(const messages_remove&) const = default;
};

/// Removes one message, which is entry `index`.
struct message_expire {
  std::uint32_t chan_no = 0;
  message_seq seq = 0;
  std::uint64_t index = 0;
  jindou::message_id message_id = 0;
  /// Only if it has streams.
  std::string client_msg_no;

  static void fields(auto& x, auto& f) {
    f.number(x.chan_no).number(x.seq).number(x.index).number(x.message_id);
    f.name(x.client_msg_no);
  }

  bool operator==(const message_expire&) const = default;
};

/// Says that every member has the log beyond index `to`. Nobody can fetch what
/// stands up to there any more, and what of it stored no message is deleted.
/// Shape: at most `trimmed_entries_max` beyond the last one.
struct log_trim {
  std::uint64_t to = 0;

  static void fields(auto& x, auto& f) {
    f.number(x.to);
  }

  bool operator==(const log_trim&) const = default;
};

} // namespace jindou::command
