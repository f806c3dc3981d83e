#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The commands that edit and delete messages. All of
/// them need feature level 2. They carry every fact that `apply` needs, because
/// the row of a message can be corrupt or already erased on one replica alone.
/// `revision.hpp` builds them from stored messages.
namespace jindou::command {

/// Replaces the payload of a message. The result has the new version in
/// `changed`. It is marked as `duplicate` if the request was applied before.
/// Errors: `not_found` if the message is not readable, `version_conflict`,
///         `request_reused`, `too_large` if no version number is left, and
///         `frozen` or `final_messages` unless the back end edits.
struct message_edit {
  channel_key channel;
  message_seq seq = 0;
  /// The index of the log entry that stored the message.
  std::uint64_t entry = 0;
  /// The time of the message. Units: ms since 1970.
  std::uint64_t time = 0;
  std::uint64_t expected_version = 0;
  std::string request_id;
  /// Tells a retry from another request with the same `request_id`.
  std::uint64_t payload_digest = 0;
  /// The whole message with its new payload, as a record of `append_message`.
  byte_vector message;

  static constexpr traits declared{
    .code = op{20},
    .level = 2,
    .notifies = notifies::revision,
    .erased = erased::always,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.seq).number(x.entry).number(x.time);
    f.number(x.expected_version).name(x.request_id).number(x.payload_digest);
    f.value(x.message);
  }

  bool operator==(const message_edit&) const = default;
};

/// Who has edited or deleted a message. The values are written to disk, so
/// never renumber them.
enum class changer : std::uint8_t {
  /// The change is from before feature level 9.
  unknown = 0,
  author = 1,
  /// It includes the owner of a group.
  administrator = 2,
  moderator = 3,
  back_end = 4,
  erasure = 5,
  /// An erasure deletes messages whose lifetime has ended. No read returns
  /// their tombstones. It needs feature level 11.
  expiry = 6,
};

struct change_author {
  changer kind = changer::unknown;
  /// Only an administrator has a uid.
  std::string uid = {};

  static void fields(auto& x, auto& f) {
    f.up_to(x.kind, changer::expiry).name(x.uid);
  }

  bool operator==(const change_author&) const = default;
};

/// One message that `messages_delete` names.
struct deleted_message {
  message_seq seq = 0;
  jindou::message_id message_id = 0;
  /// The index of the log entry that stored the message.
  std::uint64_t entry = 0;
  /// The time of the message. Units: ms since 1970.
  std::uint64_t time = 0;
  /// The sender that the tombstone shows. If it is empty, an existing tombstone
  /// loses its sender too.
  std::string from_uid;
  /// The message's `client_msg_no`, if it is streamed and no other message
  /// needs the shared streams of that number.
  std::string streamed;

  static void fields(auto& x, auto& f) {
    f.number(x.seq).number(x.message_id).number(x.entry).number(x.time);
    f.name(x.from_uid).name(x.streamed);
  }

  bool operator==(const deleted_message&) const = default;
};

/// Replaces messages with tombstones. It also deletes messages that retention
/// has hidden but not removed yet. Bit `i` of the result's `changed` is set if
/// this command has deleted `messages[i]`.
struct messages_delete {
  /// The maximum size of `messages`: the number of bits in `changed`.
  static constexpr std::size_t messages_max = 32;

  channel_key channel;
  std::vector<deleted_message> messages;
  /// A user recalls them, which can fail with `errc::frozen` or
  /// `errc::final_messages`. It needs feature level 7.
  bool by_user = false;
  /// It needs feature level 9. An administrator counts as the author of the
  /// administrator's own messages.
  std::optional<change_author> by = {};

  bool is_of_expired() const {
    return by && by->kind == changer::expiry;
  }

  static constexpr traits declared{
    .code = op{21},
    .level = 2,
    .notifies = notifies::revision,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).items(x.messages, messages_max);
    f.trailing_flag(x.by_user, x.by);
  }

  bool operator==(const messages_delete&) const = default;
};

} // namespace jindou::command
