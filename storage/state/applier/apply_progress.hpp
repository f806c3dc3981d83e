#pragma once

#include "messages/raft/raft_host.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::storage {

/// Holds an `apply_order` and the results of the entries that have been applied
/// so far.
class apply_progress {
public:
  /// `committed_us` is the commit time of the entries, which the responses to
  /// the proposers report.
  /// Units: microseconds of the steady clock.
  explicit apply_progress(apply_order_ptr order, std::int64_t committed_us = 0);

  const apply_order_ptr& order() const {
    return order_;
  }

  /// Returns the index, within the request, of the next item to apply.
  std::size_t next() const {
    return results_.size();
  }

  const std::vector<command::applied>& results() const {
    return results_;
  }

  bool done() const {
    return next() == order_->items.size();
  }

  /// Records the result of the log entry that was just applied. `digest` is the
  /// checksum, after that entry, with which replicas compare their state.
  void note(const command::applied& x, std::uint64_t digest);

  /// Returns the progress report for the Raft host.
  const applied_to& reached() const {
    return reached_;
  }

  /// Returns the results of the items that belong to one proposal.
  /// Shape: these items have been applied.
  applied_batch share_of(const apply_order::origin& x) const;

private:
  apply_order_ptr order_;
  std::int64_t committed_us_;
  std::vector<command::applied> results_;
  applied_to reached_;
};

/// Assembles the response to a proposal whose entries are applied in several
/// parts. One object per group is enough, because a group applies a node's
/// proposals in order.
class proposal_parts {
public:
  /// Adds one part. Returns the response to the whole proposal, or null if more
  /// parts will follow.
  applied_ptr add(const apply_progress& of, const apply_order::origin& x);

private:
  std::uint64_t request_ = 0;
  std::vector<command::applied> results_;
  std::vector<apply_item> entries_;
};

} // namespace jindou::storage
