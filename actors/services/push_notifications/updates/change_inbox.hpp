#pragma once

#include "messages/log/changes/chat_change.hpp"

#include <cstddef>
#include <mutex>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors::device_push {

/// Collects the changes that can make a push outdated, until the feed takes
/// them. It wakes no thread, so a read mark costs little. Thread-safe.
class change_inbox {
public:
  /// It is enough for about 60,000 changes.
  static constexpr std::size_t bytes_max = 8 << 20;

  struct contents {
    /// Each has a channel and a uid. An empty uid means that a message has
    /// changed for all users.
    std::vector<std::pair<channel_key, std::string>> all = {};
    std::size_t bytes = 0;
    /// The number of changes beyond the limit.
    std::size_t dropped = 0;
  };

  void add(const std::vector<chat_change>& all);

  /// For a user who has written in a chat, and so has read it.
  void add(const channel_key& channel, std::string_view uid);

  contents take();

private:
  std::mutex mx_;
  contents held_;
};

} // namespace jindou::actors::device_push
