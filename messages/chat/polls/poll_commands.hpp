#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string>

/// The commands that change polls. A poll begins with its `append_message`, and
/// the erasure of a user deletes each vote with a `table_drop`.
namespace jindou::command {

/// Replaces the vote of a user. The `choice` 0 takes it back. The result is
/// marked as `duplicate` if the vote was already as requested.
/// Errors: `not_found` if the message is no readable poll, `invalid_argument`
///         if the poll does not offer the choice, `version_conflict` if it is
///         closed.
struct vote_put {
  channel_key channel;
  message_seq seq = 0;
  std::string uid;
  /// A `poll_choice`.
  std::uint16_t choice = 0;
  /// A user makes the change, which fails with `errc::frozen` in a frozen
  /// group.
  bool by_user = false;

  static constexpr traits declared{
    .code = op{89},
    .level = 10,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.seq).name(x.uid).number(x.choice);
    f.flag(x.by_user);
  }

  bool operator==(const vote_put&) const = default;
};

/// Closes a poll for good. The result is a `duplicate` if it was closed.
/// Errors: `not_found` if the message is no poll.
struct poll_close {
  channel_key channel;
  message_seq seq = 0;
  /// As in `vote_put`.
  bool by_user = false;

  static constexpr traits declared{
    .code = op{90},
    .level = 10,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.seq).flag(x.by_user);
  }

  bool operator==(const poll_close&) const = default;
};

} // namespace jindou::command
