#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>

/// The commands that remove the quotes of messages that are gone. Both need
/// feature level 10. See docs/adr/0013-edits-and-deletions.md.
namespace jindou::command {

/// Notes that the message `seq`, which is from before feature level 10, quotes
/// a parent. It does nothing if the message is gone.
struct quote_put {
  channel_key channel;
  message_seq parent_seq = 0;
  message_seq seq = 0;
  message_id parent_id = 0;

  static constexpr traits declared{
    .code = op{81},
    .level = 10,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.parent_seq).number(x.seq).number(x.parent_id);
  }

  bool operator==(const quote_put&) const = default;
};

/// Replaces the message `seq` with a copy that does not quote the parent. The
/// message keeps its version. `changed` is 1 if it was replaced. The command
/// does nothing if the message has another version, or if the parent exists.
struct quote_drop {
  channel_key channel;
  message_seq parent_seq = 0;
  message_seq seq = 0;
  /// The index of the log entry that stored the message.
  std::uint64_t entry = 0;
  /// The time of the message. Units: ms since 1970.
  std::uint64_t time = 0;
  std::uint32_t version = 0;
  /// The copy, as a record of `append_message`. It is empty if the message is
  /// gone, or has no such quote.
  byte_vector message = {};

  // Its rule trims the log if the entry holds a message.
  static constexpr traits declared{
    .code = op{82},
    .level = 10,
    .notifies = notifies::revision,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.parent_seq).number(x.seq).number(x.entry);
    f.number(x.time).number(x.version).value(x.message);
  }

  bool operator==(const quote_drop&) const = default;
};

} // namespace jindou::command
