#pragma once

#include "messages/basics/ids.hpp"
#include "messages/limits.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <functional>
#include <utility>

namespace jindou {

/// Returns the time in milliseconds from `CLOCK_BOOTTIME`. This clock never
/// jumps, and it keeps running while the machine is suspended.
std::int64_t boot_clock_ms();

/// Tells actors whether their cached copies of stored data are still valid.
/// This ensures that a change made over HTTP is visible on all nodes when the
/// response arrives. A copy is valid under two conditions. First, the node has
/// a read lease for the Raft group, which is a time-limited permission to read
/// without asking the leader. Second, the data's slot (hash partition) has the
/// same version as when the copy was requested.
///
/// Any thread may read this object. Its initial state is that of a single node,
/// which leads all groups and whose read leases never expire.
class cache_validity {
public:
  static constexpr std::int64_t for_ever = INT64_MAX;

  explicit cache_validity(std::function<std::int64_t()> now_ms = boot_clock_ms)
      : now_ms_(std::move(now_ms)) {
    // nop
  }

  /// True if this node may currently use cached data of `group` without asking
  /// the leader. Before an actor uses cached data, it must call this function
  /// first and `version_of` second.
  bool has_read_lease(group_id group) const {
    auto until = groups_[group].until.load(std::memory_order_acquire);
    return until == for_ever || now_ms_() < until;
  }

  std::uint64_t version_of(slot_id slot) const {
    return versions_[slot].load(std::memory_order_acquire);
  }

  /// True if this node is the leader of `group` and is ready to serve it, as
  /// far as the node knows.
  bool leads(group_id group) const {
    return groups_[group].leads.load(std::memory_order_acquire);
  }

  /// True if this node accepts clients. False while clients should connect to
  /// another node.
  bool serves() const {
    return serves_.load(std::memory_order_acquire);
  }

  /// True if all Raft groups of this node have the newest feature level. This
  /// is the only gate for new features. A new command needs none, because the
  /// Raft host rejects it with `errc::needs_upgrade`. A new field of a command
  /// does.
  bool is_upgraded() const {
    return is_upgraded_.load(std::memory_order_acquire);
  }

  /// Invalidates all cached data of one hash partition (`slot`) by increasing
  /// its version. The applier calls this *before* it reports a change of a
  /// channel record, list or device in that partition as applied.
  void raise(slot_id slot) {
    versions_[slot].fetch_add(1, std::memory_order_acq_rel);
  }

  /// Sets until when this node may use cached data of `group` without asking
  /// the leader, and whether this node leads the group. The raft host calls
  /// this.
  /// Units: `lease_end` in ms, by the clock passed to the constructor.
  void publish(group_id group, std::int64_t lease_end, bool leads) {
    groups_[group].until.store(lease_end, std::memory_order_release);
    groups_[group].leads.store(leads, std::memory_order_release);
  }

  /// Sets whether this node accepts clients. The raft host calls this.
  void serve(bool clients) {
    serves_.store(clients, std::memory_order_release);
  }

  /// The raft host calls this.
  void set_upgraded(bool x) {
    is_upgraded_.store(x, std::memory_order_release);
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
  std::atomic<bool> is_upgraded_{true};
};

} // namespace jindou
