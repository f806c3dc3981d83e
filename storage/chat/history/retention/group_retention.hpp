#pragma once

#include "storage/chat/history/retention/channel_walks.hpp"
#include "storage/chat/history/retention/expiry_scan.hpp"

namespace jindou::storage {

/// Runs on the leader of one group and decides which messages to hide or remove
/// next. It only proposes commands, so every replica makes the same change at
/// the same log index. All lasting progress is in the store, so a new leader
/// can continue the work.
class group_retention {
public:
  explicit group_retention(group_id group) : group_(group) {
    // nop
  }

  /// Checks for new work. If `policies` is true, it also starts checking all
  /// channels against their retention policies.
  /// Errors: errors from reading the store.
  result<void> look(stored_history& in, const retention_terms& by,
                    bool policies);

  /// True if `step` has work to do.
  bool busy() const;

  /// True if the next step trims the log toward the deletion mark. Such a step
  /// is larger, and goes before all other work.
  bool deletes() const {
    return deleting_ && trims_ && !away_;
  }

  /// Returns the commands to propose next.
  /// Shape: the previous step has been applied, or `failed` has been called.
  result<retention_step> step(stored_history& in, const retention_terms& by);

  void failed();

  /// True if removal is delayed because a member is unreachable or a webhook
  /// has not processed the messages yet.
  bool held() const {
    return held_;
  }

  /// True if messages may be due for removal by age, but the time is unknown.
  bool needs_time() const {
    return needs_time_;
  }

private:
  raft::log_index check_members(stored_history& in, const retention_terms& by);
  void trim(stored_history& in, retention_step& out);

  group_id group_;
  policy_walk policies_;
  removal_walk removal_;
  expiry_scan expiry_;
  /// The log index up to which this leader has proposed to release old entries
  /// from replication (`log_trim`). The value on disk may still be older.
  raft::log_index trimmed_ = 0;
  raft::log_index trim_to_ = 0;
  unsigned turn_ = 0;
  bool trims_ = false;
  /// True if the log on disk is not trimmed up to the deletion mark.
  bool deleting_ = false;
  bool away_ = false;
  bool held_ = false;
  bool needs_time_ = false;
};

} // namespace jindou::storage
