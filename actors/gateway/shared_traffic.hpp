#pragma once

#include "messages/pools/session.hpp"

#include <atomic>
#include <cstdint>

namespace jindou::actors {

/// Traffic counters that one thread writes and any thread reads. They need no
/// lock and no locked instruction.
class shared_traffic {
public:
  void add(const traffic& x) {
    raise(messages_, x.messages);
    raise(message_bytes_, x.message_bytes);
    raise(frames_, x.frames);
    raise(frame_bytes_, x.frame_bytes);
  }

  traffic load() const {
    return {messages_, message_bytes_, frames_, frame_bytes_};
  }

private:
  static void raise(std::atomic<std::uint64_t>& x, std::uint64_t n) {
    x.store(x.load(std::memory_order_relaxed) + n, std::memory_order_relaxed);
  }

  std::atomic<std::uint64_t> messages_{0};
  std::atomic<std::uint64_t> message_bytes_{0};
  std::atomic<std::uint64_t> frames_{0};
  std::atomic<std::uint64_t> frame_bytes_{0};
};

} // namespace jindou::actors
