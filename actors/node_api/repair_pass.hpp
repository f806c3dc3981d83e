#pragma once

#include "actors/node_api/node_call.hpp"

#include <cstdint>
#include <optional>

namespace jindou::actors {

/// One pass through the pending changes of a Raft group. It makes the second
/// steps that are missing, and deletes the rows that it has checked. Any number
/// of passes may run at once, and each may end at any point.
/// docs/design/two-step-writes.md explains the design.
class repair_pass {
public:
  /// Covers the changes up to the log index `up_to`.
  /// Shape: this node has applied that index before the `node_call` of a step
  ///        passes its first barrier.
  repair_pass(group_id group, std::uint64_t up_to)
      : group_(group), up_to_(up_to), many_up_to_(up_to) {
    // nop
  }

  /// Lets the pass end at an earlier index if it has more than a page of rows.
  /// A large call needs more time, and repairs would only compete with it.
  void limit_many_rows(std::uint64_t up_to) {
    many_up_to_ = up_to;
  }

  std::uint64_t up_to() const {
    return up_to_;
  }

  /// Covers all members and mutes, which is needed once after an upgrade.
  static repair_pass sweep(group_id group);

  /// Handles the next rows. After an error, it can be called again.
  /// Errors: those of the node API. A sweep also returns `errc::unavailable` if
  ///         it needs a group that has no leader.
  waiting<result<void>> step(node_call& call);

  bool ended() const {
    return ended_;
  }

  /// True if the pass has left rows, because they need a group without a
  /// leader.
  bool skipped() const {
    return skipped_;
  }

  /// True if the first step has found that the group needs a sweep.
  bool needs_sweep() const {
    return needs_sweep_;
  }

  /// Returns the step of the search for reversed chats that is due, if any.
  const std::optional<reversed_chats>& reversed() const {
    return reversed_;
  }

  /// Returns the number of repairs so far.
  std::size_t repaired() const {
    return repaired_;
  }

private:
  bool sweeps() const {
    return at_.in != repair_cursor::stage::pending;
  }

  waiting<result<repair_page>> read_page(node_call& call);
  waiting<result<void>> drop_checked(node_call& call, const repair_page& page);

  group_id group_;
  std::uint64_t up_to_;
  std::uint64_t many_up_to_;
  repair_cursor at_;
  /// The first position whose rows this pass may still delete.
  std::uint64_t drop_from_ = 1;
  std::size_t repaired_ = 0;
  std::optional<reversed_chats> reversed_;
  bool ended_ = false;
  bool skipped_ = false;
  bool needs_sweep_ = false;
};

/// Returns how far this node has applied each group.
waiting<result<group_positions>> applied_positions(node_call& call);

/// Finishes all acknowledged changes in the groups of `owners`. Call it before
/// deleting a conversation of a member, which a repair would bring back.
waiting<result<void>> finish_changes(node_call& call, data_owners owners);

} // namespace jindou::actors
