#pragma once

#include "actors/chat/push/service/push_rules.hpp"
#include "messages/chat/streams/message_event.hpp"

#include <map>

namespace jindou::actors::device_push {

/// Holds streamed messages until they end, or have had no event for a minute.
/// The store keeps no time of a delta, so the caller looks at the streams now
/// and then. Pure.
class waiting_streams {
public:
  static constexpr std::int64_t quiet_ms = 60'000;

  /// The time between two looks. After a change of the chat, such as the end of
  /// a stream, the shorter one applies.
  static constexpr std::int64_t look_ms = 10'000, hasty_look_ms = 500;

  /// It is enough for about 8,000 messages.
  static constexpr std::size_t bytes_max = 8 << 20;

  using message_ptr = std::shared_ptr<const push_message>;

  /// The first look is due at once.
  void add(arrival x, push_time now);

  void on_change(const channel_key& channel);

  /// Returns at most `most` messages whose streams must be read.
  std::vector<message_ptr> take_due(std::int64_t now_ms, std::size_t most);

  /// Takes the current streams of `x`. If its wait is over, it returns the
  /// message as if it had been sent now.
  std::optional<arrival> note(const push_message& x,
                              std::span<const stream_state> streams,
                              push_time now);

  std::size_t bytes() const {
    return bytes_;
  }

  bool has_room() const {
    return bytes_ < bytes_max;
  }

private:
  struct entry {
    arrival what;
    /// When a look last found a new event.
    push_time changed;
    std::size_t digest = 0;
    std::int64_t looked_ms = 0;
    std::int64_t due_ms = 0;
  };

  std::map<std::pair<channel_key, message_seq>, entry> all_;
  /// No look is due earlier.
  std::int64_t next_ms_ = 0;
  std::size_t bytes_ = 0;
};

} // namespace jindou::actors::device_push
