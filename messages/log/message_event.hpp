#pragma once

#include "messages/basics/bytes.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Events of a message: how an answer grows behind the message that announced
/// it. A message has any number of streams, each named by a key.
namespace jindou {

/// Written to disk, never renumber.
enum class stream_status : std::uint8_t {
  none,
  open,
  closed,
  error,
  cancelled
};

/// As back ends and clients read them, in the order of `stream_status`.
constexpr std::array<std::string_view, 5> stream_status_names{
  "", "open", "closed", "error", "cancelled"};

constexpr std::string_view name_of(stream_status x) {
  return stream_status_names[static_cast<std::size_t>(x)];
}

constexpr bool has_ended(stream_status x) {
  return x > stream_status::open;
}

/// What an event does to its stream. Written to disk, never renumber.
enum class event_effect : std::uint8_t {
  append,  ///< a delta whose text is added
  replace, ///< a delta that is the whole content
  record,  ///< gets the next seq; sets status and content, if it has them
  restore, ///< the whole state, of another server; nobody is told
};

/// What the events of one key have left.
struct stream_state {
  std::string key;
  stream_status status = stream_status::none;
  std::uint8_t end_reason = 0;
  /// This and the next four: of the last event that was no delta.
  std::uint32_t seq = 0;
  std::string event_id;
  std::string event_type;
  std::string visibility;
  std::uint64_t occurred_at = 0; // milliseconds since 1970
  std::string error;
  /// JSON; empty where the content is `text` and no more.
  std::string snapshot;
  byte_vector text;

  std::size_t content_bytes() const {
    return snapshot.size() + text.size();
  }

  bool operator==(const stream_state&) const = default;
};

/// The stream of an event that names none, and the one that ends a message.
constexpr std::string_view main_stream = "main";
constexpr std::string_view finish_stream = "__finish__";

/// Bounds of one message. Every replica decides by them, so they are a format.
/// The longest answers of language models have some 500 kB.
constexpr std::size_t streams_per_message_max = 256;
constexpr std::size_t stream_bytes_per_message_max = 2 << 20;

} // namespace jindou
