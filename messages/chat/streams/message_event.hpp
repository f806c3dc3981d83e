#pragma once

#include "messages/basics/bytes.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Types for streamed messages. After a message is stored, events can add
/// content to it step by step, such as the answer of a language model. A
/// message can have several streams, each identified by a key.
namespace jindou {

/// The status of one stream. The values are written to disk, so never renumber
/// them.
enum class stream_status : std::uint8_t {
  none,
  open,
  closed,
  error,
  cancelled
};

/// The status names that back ends and clients see, in the order of
/// `stream_status`.
constexpr std::array<std::string_view, 5> stream_status_names{
  "", "open", "closed", "error", "cancelled"};

constexpr std::string_view name_of(stream_status x) {
  return stream_status_names[static_cast<std::size_t>(x)];
}

constexpr bool has_ended(stream_status x) {
  return x > stream_status::open;
}

/// The effect of an event on its stream. The values are written to disk, so
/// never renumber them.
enum class event_effect : std::uint8_t {
  append,  ///< A delta whose text is appended to the content.
  replace, ///< A delta that replaces the whole content.
  /// An event that gets the stream's next sequence number. It sets the status
  /// and the content, if it has them.
  record,
  /// Imports the whole state of a stream from another server. Clients are not
  /// notified.
  restore,
};

constexpr bool is_delta(event_effect x) {
  return x == event_effect::append || x == event_effect::replace;
}

/// True for the visibilities that hide an event.
constexpr bool is_private(std::string_view visibility) {
  return visibility == "private" || visibility == "restricted";
}

/// The state of one stream after all of its events so far.
struct stream_state {
  std::string key;
  stream_status status = stream_status::none;
  std::uint8_t end_reason = 0;
  /// `seq`, `event_id`, `event_type`, `visibility` and `occurred_at` describe
  /// the last event that was not a delta.
  std::uint32_t seq = 0;
  std::string event_id;
  std::string event_type;
  std::string visibility;
  std::uint64_t occurred_at = 0; // The time of the event in ms since 1970.
  std::string error;
  /// The content as JSON. It is empty if `text` is the whole content.
  std::string snapshot;
  byte_vector text;
  /// Only `streams_for_readers` sets these three, for a message with
  /// `detail_flags::one_end`. `place` rises in the order in which the streams
  /// began. `text_offset` is the size that the main text had then, in bytes.
  bool has_one_end = false;
  std::uint32_t place = 0;
  std::uint32_t text_offset = 0;

  std::size_t content_bytes() const {
    return snapshot.size() + text.size();
  }

  /// From feature level 3 on, this byte stands before the stored `visibility`
  /// once any event was private. UTF-8 never has it.
  static constexpr char private_mark = '\xff';

  std::string_view last_visibility() const {
    return std::string_view{visibility}.substr(
      visibility.starts_with(private_mark) ? 1 : 0);
  }

  bool has_had_private_event() const {
    return visibility.starts_with(private_mark) || is_private(visibility);
  }

  /// The id of the event with which a user stops a stream.
  static constexpr std::string_view stop_event_id = "____stop";

  bool is_stopped() const {
    return status == stream_status::cancelled && event_id == stop_event_id;
  }

  /// The id of the event with which the node ends a silent message.
  static constexpr std::string_view timeout_event_id = "____timeout";

  bool has_timed_out() const {
    return status == stream_status::error && event_id == timeout_event_id;
  }

  bool operator==(const stream_state&) const = default;
};

/// `main_stream` is the key for events that name no stream. `finish_stream` is
/// the key of the event that ends the whole message.
constexpr std::string_view main_stream = "main";
constexpr std::string_view finish_stream = "__finish__";

/// The keys of steps, such as tool calls, begin with this.
constexpr std::string_view step_key_prefix = "step:";

/// An event is stored as a sign of life only if the last one is this old, so
/// that most deltas write no further row. It is a part of the log format. A
/// `timeout_ms` of 0 counts as 10 minutes, because another node can have one.
constexpr std::uint64_t renewal_ms_for(std::uint64_t timeout_ms) {
  return (timeout_ms != 0 ? timeout_ms : 600'000) / 20;
}

/// The limits on the streams of one message. Every replica uses them to accept
/// or reject events, so they are part of the log format and must not change.
/// For comparison, the longest answers of language models have about 500 kB.
constexpr std::size_t streams_per_message_max = 256;
constexpr std::size_t stream_bytes_per_message_max = 2 << 20;

} // namespace jindou
