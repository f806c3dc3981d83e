#pragma once

#include "messages/raft/raft_host.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::storage {

/// An `apply_order` and what its items have come to so far.
class apply_progress {
public:
  /// Units: `committed_us` as in `applied_batch`.
  explicit apply_progress(apply_order_ptr order, std::int64_t committed_us = 0);

  const apply_order_ptr& order() const {
    return order_;
  }

  /// Returns the place of the item to be applied next.
  std::size_t next() const {
    return results_.size();
  }

  const std::vector<command::applied>& results() const {
    return results_;
  }

  bool done() const {
    return next() == order_->items.size();
  }

  /// That item is applied and has left the state with this digest.
  void note(const command::applied& x, std::uint64_t digest);

  /// Returns what the raft host is told.
  const applied_to& reached() const {
    return reached_;
  }

  /// Returns what became of the items of one origin. Shape: they are applied.
  applied_batch share_of(const apply_order::origin& x) const;

private:
  apply_order_ptr order_;
  std::int64_t committed_us_;
  std::vector<command::applied> results_;
  applied_to reached_;
};

/// Puts together the answer to a proposal that is applied in parts. One for
/// each group, which carries out the proposals of a node in their order.
class proposal_parts {
public:
  /// Returns the answer to the whole proposal; null while parts are to come.
  applied_ptr add(const apply_progress& of, const apply_order::origin& x);

private:
  std::uint64_t request_ = 0;
  std::vector<command::applied> results_;
  std::vector<apply_item> entries_;
};

} // namespace jindou::storage
