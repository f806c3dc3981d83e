#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// The commands that make, raise and delete the conversations of users.
namespace jindou::command {

/// Makes a conversation record of `uid`.
struct conversation_put {
  /// What happens to a record that exists.
  enum class mode : std::uint8_t {
    if_missing = 0,     ///< stays as it is
    overwrite = 1,      ///< is replaced
    raise = 2,          ///< read_to and deleted_at rise, never fall
    raise_existing = 3, ///< the same, and where there is none, none is made
  };
  std::string uid;
  channel_key channel;
  /// One of `conversation_kind`.
  std::uint8_t kind = conversation_kind::chat;
  message_seq read_to = 0;
  message_seq deleted_at = 0;
  conversation_put::mode how = mode::if_missing;

  static constexpr traits declared{
    .code = op{9},
    .level = 1,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel).up_to(x.kind, conversation_kind::command);
    f.number(x.read_to).number(x.deleted_at).up_to(x.how, mode::raise_existing);
  }

  bool operator==(const conversation_put&) const = default;
};

/// Deletes a conversation record of `uid`.
struct conversation_drop {
  std::string uid;
  channel_key channel;

  static constexpr traits declared{
    .code = op{10},
    .level = 1,
    .notifies = notifies::user,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel);
  }

  bool operator==(const conversation_drop&) const = default;
};

/// Makes a conversation record of each user who has none in this channel.
/// Shape: at most `limits::uids_per_command_max` uids, all of them kept by the
///        group that applies it.
struct conversations_open {
  channel_key channel;
  /// One of `conversation_kind`.
  std::uint8_t kind = conversation_kind::chat;
  message_seq read_to = 0;
  std::vector<std::string> uids;

  static constexpr traits declared{
    .code = op{12},
    .level = 1,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).up_to(x.kind, conversation_kind::command);
    f.number(x.read_to).names(x.uids);
  }

  bool operator==(const conversations_open&) const = default;
};

/// Notes that `uid` has read the messages `first`...`last` of a channel. Counts
/// where it has a conversation and has read what came before them.
struct conversation_read {
  std::string uid;
  channel_key channel;
  message_seq first = 1;
  message_seq last = 0;

  static constexpr traits declared{
    .code = op{13},
    .level = 1,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel).number(x.first).number(x.last);
  }

  bool operator==(const conversation_read&) const = default;
};

/// Deletes the conversation records that users have with one channel.
/// Shape: at most `limits::uids_per_command_max` uids, all of them kept by the
///        group that applies it.
struct conversations_drop {
  channel_key channel;
  std::vector<std::string> uids;

  static constexpr traits declared{
    .code = op{14},
    .level = 1,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).names(x.uids);
  }

  bool operator==(const conversations_drop&) const = default;
};

} // namespace jindou::command
