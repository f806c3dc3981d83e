#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <vector>

namespace jindou::command {

/// Lets an import continue after messages that were sent to this server. Their
/// ids enter the table of imported ids, because a lookup needs rising ids after
/// the last imported message. It needs feature level 10.
/// Errors: `not_allowed` unless the messages up to `last` exist, and all before
///         `first` are covered already.
struct import_extend {
  static constexpr std::size_t messages_max = 1'000;

  struct message {
    message_seq seq = 0;
    message_id id = 0;

    static void fields(auto& x, auto& f) {
      f.number(x.seq).number(x.id);
    }

    bool operator==(const message&) const = default;
  };

  channel_key channel;
  message_seq first = 0;
  message_seq last = 0;
  /// Those from `first` to `last` that a read returns, with the tombstones.
  std::vector<message> messages = {};

  static constexpr traits declared{
    .code = op{83},
    .level = 10,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.first).number(x.last);
    f.items(x.messages, messages_max);
  }

  bool operator==(const import_extend&) const = default;
};

} // namespace jindou::command
