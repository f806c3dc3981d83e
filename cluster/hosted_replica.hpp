#pragma once

#include "cluster/host_options.hpp"
#include "cluster/host_output.hpp"
#include "cluster/raft/core.hpp"
#include "messages/basics/id_generator.hpp"
#include "messages/raft/raft_host.hpp"

#include <cstdint>
#include <deque>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace jindou::cluster {

/// One Raft replica: the Raft state machine (`core`) and the bookkeeping that
/// connects it to the store. This class fills in the header of each record that
/// it appends, and tracks where the store has put the durable entries.
class hosted_replica {
public:
  hosted_replica(const raft::config& cfg, restored_group from);

  /// Fills in the headers of the records in `block` and appends them to the
  /// log.
  /// Shape: `core.admits` must accept the records. `ends[i]` is the end offset
  /// of record i.
  void append(const mutable_block& block, std::span<const std::uint32_t> ends,
              id_generator& ids, std::uint64_t wall);

  /// Remembers who proposed the records that were just appended, so that the
  /// applier can respond. Only a single node uses this, because no other leader
  /// can overwrite its log.
  void await(const propose& what);

  /// Records the store positions of newly written entries. They replace the
  /// positions of truncated entries with the same indexes.
  void placed(const placed_run& run);

  /// Returns the request that asks the applier to apply the next committed
  /// entries.
  std::shared_ptr<apply_order> apply_request(raft::apply_range range);

  /// Records that the applier has reached `index`. Entries that the log has
  /// trimmed leave the memory, because they can hold erased text. A peer that
  /// lacks them gets a snapshot.
  void applied(raft::log_index index);

  /// Fails each proposal that was registered with `await` and has not been
  /// passed to the applier yet. The error is `unknown`, because the proposal
  /// may still be applied.
  void abandon(host_output& out);

  bool awaited() const {
    return !origins_.empty();
  }

  /// True if the applier has received entries of this replica and has not yet
  /// reported them as applied. Always false for a quarantined replica.
  bool applying() const {
    return apply_requested_ > core.applied_index() && !quarantined;
  }

  /// True if the applier can have reached `index` with the entries that it got
  /// from this replica.
  bool expects_applied(raft::log_index index) const {
    return index >= core.applied_index() && index <= apply_requested_;
  }

  group_id group() const {
    return core.shared().cfg().group;
  }

  raft::core core;
  /// The group's limits for detecting retries: how many messages it remembers,
  /// and for how long. Log entries can change the limits. This value includes
  /// all entries that were passed to the applier.
  duplicate_window window;
  /// The group's feature level, as of the same entries.
  feature_level level;
  /// The term and the level of the last entry that this replica has appended to
  /// raise `level`.
  std::pair<raft::term_t, feature_level> raised = {};
  bool quarantined = false;
  /// True while the replica takes no input, because a snapshot is about to
  /// replace it.
  bool frozen = false;
  /// True if this replica has replaced another one since the process started.
  bool from_snapshot = false;

private:
  struct origin {
    proposer_actor from;
    std::uint64_t request = 0;
    raft::log_index first = 0;
    std::uint32_t count = 0;
  };

  position position_of(raft::log_index index);

  std::deque<origin> origins_;
  std::deque<placed_run> placed_;
  // A temporary buffer, reused to avoid allocations.
  std::vector<shared_bytes> stamped_;
  raft::log_index apply_requested_ = 0;
  // The highest target of the trims that were passed to the applier.
  raft::log_index trimmed_ = 0;
};

} // namespace jindou::cluster
