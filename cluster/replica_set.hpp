#pragma once

#include "cluster/flush_queue.hpp"
#include "cluster/host_options.hpp"
#include "cluster/host_output.hpp"
#include "cluster/hosted_replica.hpp"
#include "messages/basics/id_generator.hpp"
#include "messages/scheduling/parallel_parts.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace jindou::cluster {

/// Holds all Raft replicas of a node. The replicas share one queue of disk
/// writes, one limit for unapplied entries and one buffer of requests for the
/// log writer and the applier.
class replica_set {
public:
  /// Callbacks that let a cluster member act before and after the output of a
  /// Raft core is collected.
  class observer {
  public:
    virtual ~observer() = default;
    virtual void before_take(hosted_replica& x) = 0;
    virtual void after_take(hosted_replica& x, raft::output& got) = 0;
    /// Adds the proposers that wait for these entries to `request`. Returns
    /// true if the request should be sent to the applier.
    virtual bool on_apply_request(hosted_replica& x, apply_order& request) = 0;
  };

  replica_set(const host_limits& limits, std::shared_ptr<id_generator> ids,
              bool with_peers);

  /// Adds a replica. If the group has one already, the new replica replaces it.
  /// Shape: no job of the old replica is in the queue of disk writes.
  hosted_replica& add(restored_group from, raft::timeouts ticks,
                      std::uint64_t seed);

  void observe(observer& by) {
    observer_ = &by;
  }

  /// Appends the records in `block` to the Raft log of the replica `to`. If
  /// they would make the pending disk write too large, that write is queued
  /// first and a new one is started.
  void append(hosted_replica& to, const mutable_block& block,
              std::span<const std::uint32_t> ends, std::uint64_t wall);

  /// Appends a record that the leader `x` has created itself. The entry gets
  /// the timestamp of the previous one. Like the no-op of a term, it is written
  /// even if the disk is nearly full. Returns false if `x` accepts no entries.
  bool append_own(hosted_replica& x, byte_vector record);

  /// Appends the entry that raises the group of the leader `x` to `level`,
  /// unless the group has that level or this leader has appended the entry.
  void raise_level(hosted_replica& x, feature_level level);

  /// Marks a replica whose Raft core has received input, so that the next
  /// `pump` collects its output.
  void touch(hosted_replica& x);

  /// Collects the output of all replicas marked by `touch`. `first` selects the
  /// replica to start with, so that the caller can rotate the order.
  void pump(std::size_t first = 0);

  /// Advances the timers of the set and marks all replicas for `pump`. The
  /// caller must tick the Raft cores itself.
  void tick();

  // -- functions documented in `host` -----------------------------------------

  void flushed(const flush_result& result);
  void applied(group_id group, raft::log_index index);
  void quarantine(hosted_replica& x);

  void disk_space(disk_state now) {
    disk_ = now;
  }

  bool store_full() const {
    return queue_.full() || disk_ != disk_state::ample;
  }

  /// True if the store can write at least the essential commands.
  bool store_writes() const {
    return !queue_.full() && disk_ != disk_state::exhausted;
  }

  /// Returns why the store cannot take this proposal, or `errc::none`.
  /// Shape: `what` consists of whole records.
  errc obstacle_to(const propose& what) const;

  std::size_t unapplied_entries() const {
    return unapplied_entries_;
  }

  std::size_t quarantined_groups() const {
    return quarantined_;
  }

  // -- accessors --------------------------------------------------------------

  /// Returns the number of groups in which this node has been a working leader
  /// at least once. Quarantined groups do not count.
  std::size_t led_groups() const {
    return led_;
  }

  /// True if this many more entries and bytes fit within the limits for
  /// unapplied entries.
  bool has_capacity(std::size_t entries, std::size_t bytes) const {
    return unapplied_entries_ + entries <= limits_.unapplied_entries_max
           && unapplied_bytes_ + bytes <= limits_.unapplied_bytes_max;
  }

  /// Returns for how many timer ticks the log writer has not responded to a
  /// write request.
  unsigned writer_silence() const {
    return writer_silence_;
  }

  /// Returns the number of ticks for which an applier has had entries to apply
  /// without reporting progress. It is that of the most silent one.
  unsigned applier_silence() const {
    return std::ranges::max(applier_silence_);
  }

  hosted_replica* find(group_id group) const {
    return group < slots_.size() ? slots_[group].replica.get() : nullptr;
  }

  const std::vector<hosted_replica*>& all() const {
    return all_;
  }

  const std::vector<hosted_replica*>& touched() const {
    return touched_;
  }

  const flush_queue& queue() const {
    return queue_;
  }

  const host_limits& limits() const {
    return limits_;
  }

  id_generator& ids() {
    return *ids_;
  }

  host_output& out() {
    return out_;
  }

private:
  struct slot {
    std::unique_ptr<hosted_replica> replica;
    // The number of this replica's last disk write that the log writer has
    // finished.
    std::uint64_t finished = 0;
    std::size_t entries = 0; // This replica's share of `unapplied_entries_`.
    std::size_t bytes = 0;   // This replica's share of `unapplied_bytes_`.
    // The last term in which this replica became leader and committed an entry.
    raft::term_t led = 0;
    bool touched = false;
  };

  void remove(hosted_replica& x);
  void begin_lead(hosted_replica& x);
  void drain(hosted_replica& x);
  void hand_over_again();

  host_limits limits_;
  std::shared_ptr<id_generator> ids_;
  observer* observer_ = nullptr;
  std::vector<slot> slots_; // Indexed by group id.
  std::vector<hosted_replica*> all_;
  std::vector<hosted_replica*> touched_;
  flush_queue queue_;
  host_output out_;
  std::size_t unapplied_entries_ = 0;
  std::size_t unapplied_bytes_ = 0;
  std::size_t led_ = 0;
  std::size_t quarantined_ = 0;
  std::uint32_t ticks_to_retry_ = 0;
  unsigned writer_silence_ = 0;
  std::array<unsigned, parallel_parts_max> applier_silence_{};
  disk_state disk_ = disk_state::ample;
};

/// True if a node with low disk space still accepts the proposal.
/// Shape: `what` consists of whole records.
bool is_essential(const propose& what);

} // namespace jindou::cluster
