#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <string>

/// The commands that change reactions. Mentions need no command of their own,
/// because they are a part of `append_message`.
namespace jindou::command {

/// Sets the reaction of a user to a message. An empty `emoji` removes it. The
/// result has the reaction number of the user's row in `changed`, or 0 without
/// one. It is marked as `duplicate` if the row was already as requested.
/// Errors: `not_found` if the message is not readable, `too_large` if the
///         channel has no reaction number left, or at `listed_max` below
///         feature level 10.
struct reaction_put {
  channel_key channel;
  message_seq seq = 0;
  jindou::message_id message_id = 0;
  std::string uid;
  std::string emoji;
  /// A user makes the change, which fails with `errc::frozen` in a frozen
  /// group. It needs feature level 7.
  bool by_user = false;

  static constexpr traits declared{
    .code = op{36},
    .level = 3,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.seq).number(x.message_id);
    f.name(x.uid).name(x.emoji).trailing_flag(x.by_user);
  }

  bool operator==(const reaction_put&) const = default;
};

/// Deletes the reaction of a user who is being erased. In a group, the feed
/// then gets a row for the message that names no user.
struct reaction_drop {
  channel_key channel;
  message_seq seq = 0;
  std::string uid;

  static constexpr traits declared{
    .code = op{37},
    .level = 3,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.seq).name(x.uid);
  }

  bool operator==(const reaction_drop&) const = default;
};

} // namespace jindou::command
