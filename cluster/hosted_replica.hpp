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
#include <vector>

namespace jindou::cluster {

/// A raft core with what a store adds to it: stamps the records that get a
/// place in its log, and knows where the durable ones lie.
class hosted_replica {
public:
  hosted_replica(const raft::config& cfg, restored_group from);

  /// Fills the heads of the records in a block, and appends them.
  /// Shape: the core admits them; `ends` as in `propose`.
  void append(const mutable_block& block, std::span<const std::uint32_t> ends,
              id_generator& ids, std::uint64_t wall);

  /// Notes whose the records just appended are. For a node alone, in whose log
  /// nothing else can take their place.
  void await(const propose& what);

  /// Notes where entries lie; those that had their indexes before were cut.
  void placed(const placed_run& run);

  /// Returns the order for the next committed entries.
  std::shared_ptr<apply_order> order(raft::apply_range range);

  /// Answers `unknown` to all that `await` named and no order has.
  void abandon(host_output& out);

  bool awaited() const {
    return !origins_.empty();
  }

  /// The applier owes an answer.
  bool applying() const {
    return ordered_ > core.applied_index() && !aside;
  }

  group_id group() const {
    return core.shared().cfg().group;
  }

  raft::core core;
  /// As of the last order.
  duplicate_window window;
  bool aside = false;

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
  std::vector<shared_bytes> stamped_; // kept for its memory
  raft::log_index ordered_ = 0;
};

} // namespace jindou::cluster
