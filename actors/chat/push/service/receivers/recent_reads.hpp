#pragma once

#include "messages/basics/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>

namespace jindou::actors::device_push {

/// Remembers for a few seconds how far users have read their chats. A read mark
/// is often applied before the feed reads its message from the log. Pure.
class recent_reads {
public:
  /// A position stays for at least this long, unless the memory is full. The
  /// check of a push finds a forgotten one in the store.
  static constexpr std::int64_t kept_ms = 5'000;

  explicit recent_reads(std::size_t bytes_max) : bytes_max_(bytes_max) {
    // nop
  }

  /// The highest position stays. A user who marks a chat as unread has still
  /// seen its messages.
  void add(std::string_view uid, const channel_key& channel,
           message_seq read_to);

  /// Returns 0 if the position is not known.
  message_seq read_to(std::string_view uid, const channel_key& channel) const;

  /// Forgets old positions. Units: `now_ms` is on the steady clock.
  void expire(std::int64_t now_ms);

private:
  using positions = std::unordered_map<std::string, message_seq>;

  void forget_older();

  std::size_t bytes_max_;
  positions newer_;
  positions older_;
  std::size_t newer_bytes_ = 0;
  std::int64_t next_expiry_ms_ = 0;
};

} // namespace jindou::actors::device_push
