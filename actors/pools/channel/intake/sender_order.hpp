#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// The longest time that a message waits for other nodes to push what its
/// sender sent before it. It allows for a round trip to a distant member.
constexpr std::chrono::milliseconds order_wait_max{250};

/// The senders that recently sent something to a channel which other nodes may
/// not have pushed yet. If the list is full, it contains every sender. Pure.
class recent_senders {
public:
  /// After this time, a node that has not pushed a message is too slow to wait
  /// for.
  static constexpr std::int64_t kept_ms = 2'000;
  static constexpr std::size_t senders_max = 256;

  void add(std::string_view uid, std::int64_t now_ms);

  bool contains(std::string_view uid) const;

  /// Removes all senders if the last `add` was more than `kept_ms` ago.
  void expire(std::int64_t now_ms);

  void clear() {
    hashes_ = std::vector<std::uint64_t>{};
  }

private:
  std::vector<std::uint64_t> hashes_;
  std::int64_t added_ms_ = 0;
};

} // namespace jindou::actors
