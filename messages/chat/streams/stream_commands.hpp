#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/streams/message_event.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <optional>
#include <string>

/// The commands of streamed messages.
namespace jindou::command {

/// Applies an event to a stream of the message with that number.
/// Errors: `not_allowed` for a delta behind the end, `too_large` beyond the
///         bounds of a message, `not_found` if the message `owner_seq` is
///         hidden or has expired, `invalid_argument` for a wrong `offset`.
struct event_put {
  channel_key channel;
  std::string client_msg_no;
  event_effect effect = event_effect::record;
  stream_state event;
  /// These are only passed on to receivers.
  std::string sent_id;
  std::string from_uid;
  jindou::message_id message_id = 0;
  std::string payload;
  /// The sequence number of the message, or 0. It needs feature level 2.
  std::uint32_t owner_seq = 0;
  /// For a delta that appends, the bytes of text that must come before it. It
  /// is less than `UINT32_MAX`, and needs feature level 2.
  std::optional<std::uint32_t> offset = {};
  /// The proposer's option `channel.stream-timeout`. It needs feature level 11
  /// and an `owner_seq`.
  std::uint64_t timeout_ms = 0;
  /// Only for a timeout: the position of the `answer_row`. If that has changed,
  /// the result is a `duplicate`. It needs a `timeout_ms`.
  std::uint64_t silent_since = 0;
  /// The event changes nothing if its id is in the `event_ids_row`, or if its
  /// stream or its message has ended. Only the end of a stream takes a sequence
  /// number. It needs feature level 11 and an `owner_seq`.
  bool is_idempotent = false;

  static constexpr traits declared{
    .code = op{15},
    .level = 1,
    .notifies = notifies::stream,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    auto& e = x.event;
    f.channel(x.channel).name(x.client_msg_no);
    f.up_to(x.effect, event_effect::restore).name(e.key);
    f.up_to(e.status, stream_status::cancelled).number(e.end_reason);
    f.number(e.seq).name(e.event_id).name(e.event_type).name(e.visibility);
    f.number(e.occurred_at).name(e.error).value(e.snapshot).value(e.text);
    f.name(x.sent_id).name(x.from_uid).number(x.message_id).value(x.payload);
    f.trailing(x.owner_seq, x.offset);
    if (x.owner_seq != 0)
      f.trailing_with_flag(x.timeout_ms, x.is_idempotent);
    if (x.owner_seq != 0 && x.timeout_ms != 0)
      f.trailing(x.silent_since);
  }

  bool operator==(const event_put&) const = default;
};

struct append_message;

/// Returns an empty event of the node itself for the stored message `x`.
event_put event_for(const channel_key& channel, message_seq seq,
                    const append_message& x);

} // namespace jindou::command
