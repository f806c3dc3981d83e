#pragma once

#include "messages/log/changes/chat_change.hpp"

#include <cstddef>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::device_push {

/// Collects the changes that can make a push outdated, until the feed takes
/// them. It wakes no thread, so a read mark costs little. Thread-safe.
class change_inbox {
public:
  /// It is enough for about 60,000 changes.
  static constexpr std::size_t bytes_max = 8 << 20;

  struct change {
    channel_key channel;
    /// Empty means that a message has changed for all users.
    std::string uid;
    /// See `chat_change::read_to`.
    message_seq read_to = 0;

    bool operator==(const change&) const = default;
  };

  struct contents {
    std::vector<change> all = {};
    std::size_t bytes = 0;
    /// The number of changes beyond the limit.
    std::size_t dropped = 0;
  };

  void add(const std::vector<chat_change>& all);

  /// Also for a user who has written in a chat, and so has read it.
  void add(const channel_key& channel, std::string_view uid,
           message_seq read_to = 0);

  contents take();

private:
  std::mutex mx_;
  contents held_;
};

} // namespace jindou::actors::device_push
