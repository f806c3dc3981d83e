#pragma once

#include "messages/basics/ids.hpp"
#include "messages/limits.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <functional>
#include <utility>

namespace jindou {

/// Milliseconds that never step, and go on while the machine sleeps.
std::int64_t boot_clock_ms();

/// Says whether a cached view may be used: its group is trusted and the version
/// of its slot has not moved since before it was asked for. So a change over
/// HTTP is in force on every node when its answer arrives. Read by any thread.
/// Begins as that of a node alone, which leads and trusts everything.
class cache_validity {
public:
  static constexpr std::int64_t for_ever = INT64_MAX;

  explicit cache_validity(std::function<std::int64_t()> now_ms = boot_clock_ms)
      : now_ms_(std::move(now_ms)) {
    // nop
  }

  /// Who uses a view asks this first, then for the version.
  bool has_read_lease(group_id group) const {
    auto until = groups_[group].until.load(std::memory_order_acquire);
    return until == for_ever || now_ms_() < until;
  }

  std::uint64_t version_of(slot_id slot) const {
    return versions_[slot].load(std::memory_order_acquire);
  }

  /// Whether this node is the ready leader of a group, as far as it knows.
  bool leads(group_id group) const {
    return groups_[group].leads.load(std::memory_order_acquire);
  }

  /// False while clients are better off at another node.
  bool serves() const {
    return serves_.load(std::memory_order_acquire);
  }

  /// By the applier, *before* a changed channel record, list or device of that
  /// slot is reported as applied.
  void raise(slot_id slot) {
    versions_[slot].fetch_add(1, std::memory_order_acq_rel);
  }

  /// By the raft host. Units: `trusted_until` by the clock given above.
  void publish(group_id group, std::int64_t trusted_until, bool leads) {
    groups_[group].until.store(trusted_until, std::memory_order_release);
    groups_[group].leads.store(leads, std::memory_order_release);
  }

  /// By the raft host.
  void serve(bool clients) {
    serves_.store(clients, std::memory_order_release);
  }

private:
  struct of_group {
    std::atomic<std::int64_t> until{for_ever};
    std::atomic<bool> leads{true};
  };

  std::function<std::int64_t()> now_ms_;
  std::array<of_group, limits::slots + 1> groups_;
  std::array<std::atomic<std::uint64_t>, limits::slots> versions_{};
  std::atomic<bool> serves_{true};
};

} // namespace jindou
