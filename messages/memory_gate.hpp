#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>

namespace jindou {

/// Reduces the size of a cache or buffer in proportion to a memory limit below
/// 1.5 GiB. The default sizes together fit into a third of that amount.
/// Units: `memory_limit` is in bytes, and 0 means no limit.
std::uint64_t scaled_to_memory(std::uint64_t size, std::uint64_t memory_limit);

/// Decides from the memory use of the process whether it accepts more load. The
/// limits of single queues cannot do that, because the number of queues grows
/// with the load. Any thread may call its functions.
class memory_gate {
public:
  enum class level : std::uint8_t {
    normal,
    /// New work is rejected.
    high,
    /// Connections that hold buffers are closed too.
    critical,
  };

  /// The gate calls at most one of these functions at a time.
  struct meter {
    /// Returns the bytes that count toward the limit.
    std::function<std::uint64_t()> used;
    /// Returns freed memory to the operating system.
    std::function<void()> release = [] {};
    /// Receives the used bytes each time the level rises above `normal`.
    std::function<void(std::uint64_t)> report = [](std::uint64_t) {};
  };

  /// Creates a gate without a limit.
  memory_gate() = default;

  memory_gate(std::uint64_t limit, meter source);

  /// Counts a piece of work that brings `bytes` into memory, and returns the
  /// level. A measurement takes system calls, so the gate measures only when
  /// the work adds up to 1/256 of the limit.
  level note(std::size_t bytes);

  /// Measures now. Call it periodically, so that the level falls without load.
  level measure();

  /// Returns the level of the last measurement.
  level last() const {
    return level_.load(std::memory_order_relaxed);
  }

  /// Returns the bytes of the last measurement.
  std::uint64_t used() const {
    return used_.load(std::memory_order_relaxed);
  }

  std::uint64_t limit() const {
    return limit_;
  }

private:
  level level_of(std::uint64_t bytes) const;

  std::uint64_t limit_ = 0;
  meter meter_;
  std::mutex mutex_;
  std::atomic<std::uint64_t> unmeasured_{0};
  std::atomic<std::uint64_t> used_{0};
  std::atomic<level> level_{level::normal};
};

using memory_gate_ptr = std::shared_ptr<memory_gate>;

} // namespace jindou
