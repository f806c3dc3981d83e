#pragma once

#include "actors/chat/push/service/push_rules.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace jindou::actors::device_push {

/// Holds the messages of each user and chat until their push is due, and keeps
/// the pause between two pushes. Times are those of the steady clock. Pure.
class chat_pacer {
public:
  /// The newest message can be recalled, muted or from a blocked sender. So a
  /// few older ones wait too.
  static constexpr std::size_t waiting_max = 4;

  /// It is enough for about 35,000 chats.
  static constexpr std::size_t usual_bytes = 32 << 20;

  /// The further room for the pushes that go first.
  static constexpr std::size_t reserve_bytes = 8 << 20;

  /// Returns a 64th of a large memory limit, and `usual_bytes` for a small one.
  /// A chat stays for the delay and the interval, so the size limits the rate.
  static std::size_t bytes_for(std::uint64_t memory_limit) {
    return std::clamp<std::uint64_t>(memory_limit / 64, usual_bytes, 512 << 20);
  }

  /// At `bytes_max`, the messages of groups wait in `arrival_queue`.
  explicit chat_pacer(std::size_t bytes_max = usual_bytes)
      : bytes_max_(bytes_max) {
    // nop
  }

  void add(std::string_view uid, waiting_push x);

  /// Removes and returns the waiting messages that `read_to` covers.
  skipped_pushes take_read(const std::string& uid, const channel_key& channel,
                           message_seq read_to, std::int64_t now_ms);

  /// Removes and returns the messages of chats that have a due one. Such a chat
  /// is not returned again before `finish`. The chats of `busy` users stay.
  std::vector<chat_push> take_due(std::int64_t now_ms, std::size_t most,
                                  const busy_users& busy = {});

  /// Lets the messages that are left in `x` wait again. The chat is not due
  /// before `not_before_ms`.
  void finish(chat_push x, std::int64_t not_before_ms);

  /// Returns for how long the oldest due chat has waited.
  std::int64_t late_ms(std::int64_t now_ms) const;

  /// True if a message waits. A chat without one only keeps its pause.
  bool has_messages() const;

  std::size_t bytes() const {
    return bytes_;
  }

  std::size_t bytes_max() const {
    return bytes_max_;
  }

  bool has_room() const {
    return bytes_ < bytes_max_;
  }

private:
  struct chat;
  using timetable = std::multimap<std::int64_t, chat*>;

  struct chat {
    chat_push waiting;
    std::int64_t not_before_ms = 0;
    std::size_t bytes = 0;
    bool taken = false;
    /// It says in which timetable `wake` is.
    bool goes_first = false;
    std::optional<timetable::iterator> wake = {};
  };

  timetable& wakes_of(bool goes_first) {
    return goes_first ? first_wakes_ : other_wakes_;
  }

  void schedule(chat& x);

  std::size_t bytes_max_;
  std::map<std::pair<std::string, channel_key>, chat> chats_;
  timetable first_wakes_;
  timetable other_wakes_;
  push_turns turns_;
  std::size_t bytes_ = 0;
};

} // namespace jindou::actors::device_push
