#include "messages/memory_gate.hpp"

#include <algorithm>
#include <utility>

namespace jindou {

namespace {

constexpr std::uint64_t memory_for_defaults_mib = 1'536;

/// What a piece of work costs beside its own bytes. It can spawn an actor.
constexpr std::size_t work_overhead_bytes = 4 << 10;

} // namespace

std::uint64_t scaled_to_memory(std::uint64_t size, std::uint64_t memory_limit) {
  if (memory_limit == 0)
    return size;
  return size * std::min(memory_limit >> 20, memory_for_defaults_mib)
         / memory_for_defaults_mib;
}

memory_gate::memory_gate(std::uint64_t limit, meter source)
    : limit_(limit), meter_(std::move(source)) {
  // nop
}

memory_gate::level memory_gate::note(std::size_t bytes) {
  auto cost = bytes + work_overhead_bytes;
  auto sum = unmeasured_.fetch_add(cost, std::memory_order_relaxed) + cost;
  return sum < limit_ / 256 ? last() : measure();
}

memory_gate::level memory_gate::measure() {
  if (limit_ == 0)
    return level::normal;
  const std::lock_guard guard{mutex_};
  unmeasured_ = 0;
  auto bytes = meter_.used();
  if (level_of(bytes) != level::normal) {
    meter_.release();
    bytes = meter_.used();
  }
  used_ = bytes;
  auto now = level_of(bytes);
  if (level_.exchange(now) == level::normal && now != level::normal)
    meter_.report(bytes);
  return now;
}

/// The reserve is for the program code, the page cache and the work that is
/// already accepted, which is copied a few times on its way.
memory_gate::level memory_gate::level_of(std::uint64_t bytes) const {
  auto reserve = std::min(limit_ / 5 * 2, (128U << 20) + limit_ / 8);
  if (bytes < limit_ - reserve)
    return level::normal;
  return bytes < limit_ - reserve / 8 * 5 ? level::high : level::critical;
}

} // namespace jindou
