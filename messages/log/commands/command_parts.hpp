#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/press_verdict.hpp"
#include "messages/basics/result.hpp"
#include "messages/chat/streams/message_event.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

/// The declarations needed by code that only passes commands on. Headers
/// include this file instead of `command.hpp`, so that a change there
/// recompiles only the code that creates or applies commands.
namespace jindou::command {

struct any;

/// A vector of commands that can be a data member even where `any` is an
/// incomplete type.
struct sequence : std::vector<any> {
  using vector::vector;
  sequence();
  sequence(std::vector<any> xs);
  sequence(const sequence&);
  sequence(sequence&&) noexcept;
  sequence& operator=(const sequence&);
  sequence& operator=(sequence&&) noexcept;
  ~sequence();
};

/// The flag bits of `append_message`. Bits 0 to 3 are the same as in the header
/// of a SEND frame.
namespace append_flags {
constexpr std::uint16_t no_persist = 1;
constexpr std::uint16_t red_dot = 2;
constexpr std::uint16_t sync_once = 4;
constexpr std::uint16_t dup = 8;
/// The message is not checked for duplicates, because it came through the HTTP
/// API or from the system. In an edit, it says that the back end has edited.
constexpr std::uint16_t no_duplicate_check = 16;
/// The message was imported from another server. It is not pushed to any
/// client.
constexpr std::uint16_t imported = 32;
/// The message is not pushed to the channel's subscribers. It has its own list
/// of receivers, or no receivers.
constexpr std::uint16_t no_fan_out = 64;
/// The record is a tombstone: a placeholder that version 5 of the store format
/// wrote in place of an expired message. It keeps only the message id and the
/// channel. The tombstone of `changer::expiry` has this flag too.
constexpr std::uint16_t expired = 128;
/// The record has a `sent_checksum`, because the veto webhook has replaced the
/// payload. That needs feature level 3. With `once`, it is the checksum of the
/// payload with sorted members, which needs feature level 8.
constexpr std::uint16_t replaced = 256;
/// The record has a list of mentions. It needs feature level 3.
constexpr std::uint16_t mentions = 512;
/// The flags that make a record unreadable for releases below feature level 3.
constexpr std::uint16_t of_third_level = replaced | mentions;
/// The record has a `list_version`. It needs feature level 4.
constexpr std::uint16_t list_version = 1'024;
/// The record has a list of file keys. It needs feature level 5.
constexpr std::uint16_t file_keys = 2'048;
/// The message came through the HTTP API, and is checked for duplicates. So it
/// lacks `no_duplicate_check`. Earlier releases ignore this flag, and find the
/// same duplicates. Below feature level 6, no rule may read it.
constexpr std::uint16_t once = 4'096;
/// One of these flags marks a message or an edit of the back end.
constexpr std::uint16_t of_back_end = no_duplicate_check | once;
/// The message does not raise its sender's read position. It needs feature
/// level 6.
constexpr std::uint16_t keeps_unread = 8'192;
/// The record has a `reply_link`. It needs feature level 7.
constexpr std::uint16_t has_reply = 16'384;
/// The record has `message_details`. It needs feature level 8.
constexpr std::uint16_t has_details = 32'768;
} // namespace append_flags

/// The flag bits of `message_details`. They are written to disk, so never
/// renumber them.
namespace detail_flags {
/// The back end has sent a payload of type 1100 with the action "status".
constexpr std::uint16_t status_line = 1;
/// The system account has sent a payload of type 1100.
constexpr std::uint16_t system_line = 2;
/// Without one of these two, the changes of an edit decide which presses stay.
constexpr std::uint16_t keeps_presses = 4;
constexpr std::uint16_t ends_presses = 8;
/// The press has a `card_version`.
constexpr std::uint16_t names_version = 16;
/// The proposer's options hide the messages from before a user has joined.
constexpr std::uint16_t history_since_join = 32;
/// Other JSON parsers could reject the press, or read something else.
constexpr std::uint16_t unreadable = 64;
/// The press has another type than a text, or a longer text than any label.
constexpr std::uint16_t other_content = 128;
/// The press also names the time of the edit that has made its version. Such a
/// press needs no quote, so `quote` has the low bits of that time in ms.
constexpr std::uint16_t names_edit_time = 256;
/// The press is from our client, whose quote and label are those of the card.
constexpr std::uint16_t quotes_exactly = 512;
/// The message is gone after its `expire`, whatever the options are. It needs
/// feature level 10. An edit keeps it.
constexpr std::uint16_t expires = 1'024;
/// The imported message was deleted `expire` seconds after it was sent, and is
/// stored as a tombstone. It needs feature level 10.
constexpr std::uint16_t was_deleted = 2'048;
/// Only the main stream or `stream.finish` ends this streamed message. It needs
/// feature level 11.
constexpr std::uint16_t one_end = 4'096;
} // namespace detail_flags

/// What the proposer has found in a payload or in its options. The replicas
/// cannot read options, and their own rules could never change.
struct message_details {
  std::uint16_t flags = 0;
  /// For a press: the version, the label and the text that its user saw. The
  /// last two are a `quote_digest`.
  std::uint32_t card_version = 0;
  std::uint32_t label = 0;
  std::uint32_t quote = 0;

  bool operator==(const message_details&) const = default;
};

/// The message that a reply claims to answer. The replicas check the claim.
struct reply_link {
  /// 0 means that the message is no reply.
  std::uint32_t parent_seq = 0;
  message_id parent_id = 0;
  /// For a press, the `choice_digest` of the button. Otherwise 0.
  std::uint64_t choice = 0;

  bool operator==(const reply_link&) const = default;
};

/// The command that stores a message in a channel and gives it a sequence
/// number. The strings and the payload are views into the decoded record, or
/// into the caller's data when encoding.
///
/// The encoded body has this layout, with offsets in bytes:
///
///      0 message_id u64      18 number_len u16      29 setting u8
///      8 chan_no u32         20 id_len u16          30 flags u16
///     12 expire u32          22 topic_len u16       32 stream_len u16
///     16 from_len u16        24 payload_len u32     34 sent_id_len u16
///                            28 channel_type u8
///     36 from_uid, client_msg_no, channel_id, topic, stream_no, sent_id,
///        payload
///
/// The encoder writes `channel_id` only if `chan_no` is 0. A record in
/// `record::former_format` lacks `stream_len`, `sent_id_len` and their strings.
struct append_message {
  // Whom a message notifies depends on its flags. The applier decides that.
  static constexpr traits declared{
    .code = op{1},
    .level = 1,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  jindou::message_id message_id = 0;
  std::uint32_t chan_no = 0;
  std::uint32_t expire = 0;
  std::uint8_t channel_type = 0;
  std::uint8_t setting = 0;
  std::uint16_t flags = 0;
  /// The sequence number of an imported message. It is encoded only if
  /// `append_flags::imported` is set, as a u32 after the payload.
  std::uint32_t imported_seq = 0;
  std::string_view from_uid;
  std::string_view client_msg_no;
  std::string_view channel_id;
  std::string_view topic;
  /// The stream number of the SEND. The nodes that apply the message pass it on
  /// to the receivers.
  std::string_view stream_no;
  /// The channel id as the sender wrote it. It is set only if the id that
  /// receivers see cannot be derived from the stored channel id.
  std::string_view sent_id;
  std::string_view payload;
  /// `payload_checksum` of the payload as the client sent it, which identifies
  /// a retry. It is encoded only if `append_flags::replaced` is set, as a u64
  /// after the payload.
  std::uint64_t sent_checksum = 0;
  /// The mention list of the payload (`mentions_in`). It is encoded only if
  /// `append_flags::mentions` is set, as a u32 size and its bytes after that.
  std::string_view mentions = {};
  /// For a command: the version of the lists whose subscribers get it, or 0. It
  /// is encoded only if `append_flags::list_version` is set, as a u64.
  std::uint64_t list_version = 0;
  /// The managed keys of the payload (`managed_key_list_of`). They are encoded
  /// only if `append_flags::file_keys` is set, like the mentions.
  std::string_view file_keys = {};
  /// It is encoded only if `append_flags::has_reply` is set, as a u32 and two
  /// u64. An edit keeps it.
  reply_link reply = {};
  /// They are encoded only if `append_flags::has_details` is set, last and in
  /// the order of their members.
  message_details details = {};

  /// Replaces the details. A record without any stays as short as before.
  void put_details(const message_details& x) {
    details = x;
    flags &= static_cast<std::uint16_t>(~append_flags::has_details);
    if (x != message_details{})
      flags |= append_flags::has_details;
  }

  /// Returns when the node removes this message, which has the time `sent_ms`,
  /// or 0 for never. `all_expire` is the option `retention.expire-on`.
  /// Units: ms since 1970.
  std::uint64_t end_of_life(std::uint64_t sent_ms, bool all_expire) const {
    const auto ends
      = all_expire || (details.flags & detail_flags::expires) != 0;
    return ends && expire != 0 ? sent_ms + (std::uint64_t{expire} * 1'000) : 0;
  }

  /// True if the back end has written the current payload.
  bool is_from_back_end() const {
    return (flags & append_flags::of_back_end) != 0
           && (flags & append_flags::imported) == 0;
  }

  friend bool operator==(const append_message&, const append_message&)
    = default;
};

/// Returns the size of a payload in the high 32 bits and its CRC-32C in the low
/// ones. It is written to disk, so never change it.
std::uint64_t payload_checksum(std::string_view payload);

/// Decodes a record that must hold an `append_message`. This is the hot path,
/// so it avoids the variant of all commands.
/// Errors: `errc::corrupt` if the record is malformed or holds another command.
result<append_message> decode_append(byte_span rec);

/// The member lists of a channel. The values are written to disk, so never
/// renumber them.
enum class list : std::uint8_t { subscriber = 0, deny = 1, allow = 2 };

/// The kinds of conversation record. The values are written to disk, so never
/// renumber them.
namespace conversation_kind {
constexpr std::uint8_t chat = 0;
/// The record tracks the user's command messages in a command channel. See
/// `command_channel_id`.
constexpr std::uint8_t command = 1;
} // namespace conversation_kind

/// The result of applying one command.
struct applied {
  /// `errc::none` on success. Otherwise the reason why the command changed
  /// nothing.
  errc error = errc::none;
  /// True if the message was already stored. `message_id` and `seq` are then
  /// those of the original message. Also true for a stream delta whose text was
  /// already stored.
  bool duplicate = false;
  /// True if the duplicate's payload differs from the original's. It is used
  /// only for a metric.
  bool payload_differs = false;
  /// The channel's number within its Raft group. Later records contain this
  /// number instead of the channel id.
  std::uint32_t chan_no = 0;
  jindou::message_id message_id = 0;
  message_seq seq = 0;
  /// The timestamp of the log entry, in milliseconds.
  std::uint64_t time = 0;
  /// The number of rows that a list command changed. For a stream event, it is
  /// the sequence number within the stream.
  std::uint32_t changed = 0;
  stream_status stream = stream_status::none;
  /// True if the command has also changed the notes of its group. It is not
  /// part of the digest.
  bool changes_notes = false;
  /// For a stream delta, the bytes of text that come before it.
  std::uint32_t text_offset = 0;
  /// For a quiet press, that of its `press_run_row`. It is not part of the
  /// digest.
  std::uint64_t card_sender = 0;
  /// Nor is this.
  judged_press press = {};
  /// The quotes that the stored message has lost, as a `quote_set`. It is not
  /// part of the digest.
  std::uint32_t removed_quotes = 0;

  friend bool operator==(const applied&, const applied&) = default;
};

} // namespace jindou::command
