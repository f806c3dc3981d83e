#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/log/message_event.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

/// What those need of commands who only pass them on. Headers include this one,
/// so that a change in `command.hpp` rebuilds only who makes or applies them.
namespace jindou::command {

struct any;

/// A vector of commands that can be a member where `any` is incomplete.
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

/// Flag bits of `append_message`: 0 to 3 as in the header of SEND.
namespace append_flags {
constexpr std::uint16_t no_persist = 1;
constexpr std::uint16_t red_dot = 2;
constexpr std::uint16_t sync_once = 4;
constexpr std::uint16_t dup = 8;
/// No duplicate check: the message came over HTTP or from the system.
constexpr std::uint16_t no_duplicate_check = 16;
/// Brought over from another server: pushed to nobody.
constexpr std::uint16_t moved = 32;
/// Not for the subscribers: it has receivers of its own, or none.
constexpr std::uint16_t no_fan_out = 64;
/// A tombstone of store format 5: only id and channel are left.
constexpr std::uint16_t expired = 128;
} // namespace append_flags

/// Gives a message its place in a channel. Texts and payload are views into
/// the record (or into what the encoder is given).
/// Body: 0 message_id u64, 8 chan_no u32 (0: the id text follows), 12 expire
/// u32, 16 from_len, 18 number_len, 20 id_len, 22 topic_len (u16), 24
/// payload_len u32, 28 channel type u8, 29 setting u8, 30 flags u16, 32
/// stream_len, 34 sent_id_len (u16), 36 from_uid, client_msg_no, channel id,
/// topic, stream number, id as it was sent, payload. A former record lacks the
/// two last lengths and their texts. With a `chan_no` the encoder leaves
/// `channel_id` out.
struct append_message {
  jindou::message_id message_id = 0;
  std::uint32_t chan_no = 0;
  std::uint32_t expire = 0;
  std::uint8_t channel_type = 0;
  std::uint8_t setting = 0;
  std::uint16_t flags = 0;
  /// With `append_flags::moved` its place, a u32 behind the payload.
  std::uint32_t moved_seq = 0;
  std::string_view from_uid;
  std::string_view client_msg_no;
  std::string_view channel_id;
  std::string_view topic;
  /// Passed on to receivers by the nodes that apply the message.
  std::string_view stream_no;
  /// The channel id as its sender wrote it, where receivers are shown another
  /// one than the stored id says.
  std::string_view sent_id;
  std::string_view payload;

  friend bool operator==(const append_message&, const append_message&)
    = default;
};

/// Reads only an `append_message`, without a variant: the hot path.
/// Errors: `errc::corrupt`, also for another op.
result<append_message> decode_append(byte_span rec);

/// Bits of a channel record. Written to disk, never renumber.
namespace channel_flags {
constexpr std::uint32_t large = 1;
constexpr std::uint32_t ban = 2;
constexpr std::uint32_t disband = 4;
constexpr std::uint32_t send_ban = 8;
constexpr std::uint32_t allow_stranger = 16;
/// A record exists, as opposed to a channel that only has messages or lists.
constexpr std::uint32_t exists = 32;
} // namespace channel_flags

/// The lists of a channel. Written to disk, never renumber.
enum class list : std::uint8_t { subscriber = 0, deny = 1, allow = 2 };

/// What a conversation record is about. Written to disk, never renumber.
namespace conversation_kind {
constexpr std::uint8_t chat = 0;
/// What a command channel has for the user; see `command_channel_id`.
constexpr std::uint8_t command = 1;
} // namespace conversation_kind

/// What apply says of one command.
struct applied {
  /// `none`, or the reason why the command changed nothing.
  errc error = errc::none;
  /// The message stood there already: `message_id` and `seq` are the first's.
  bool duplicate = false;
  /// The duplicate has another payload (for a metric).
  bool payload_differs = false;
  /// Number of the channel in its group: written instead of the id from now on.
  std::uint32_t chan_no = 0;
  jindou::message_id message_id = 0;
  message_seq seq = 0;
  /// Milliseconds, the entry's own.
  std::uint64_t time = 0;
  /// Rows that a list command changed; of an event the seq of its stream.
  std::uint32_t changed = 0;
  stream_status stream = stream_status::none;

  friend bool operator==(const applied&, const applied&) = default;
};

} // namespace jindou::command
