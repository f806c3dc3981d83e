#pragma once

#include "storage/retention/channel_walks.hpp"
#include "storage/retention/expiry_scan.hpp"

namespace jindou::storage {

/// Decides, at the leader of one group, what goes next. It only proposes: every
/// replica hides and removes the same, at the same index. All that it must
/// remember stands in the store, so another leader goes on from there.
class group_retention {
public:
  explicit group_retention(group_id group) : group_(group) {
    // nop
  }

  /// Looks whether there is new work; with `policies`, at all channels.
  /// Errors: those of reading the store.
  result<void> look(stored_history& in, const retention_terms& by,
                    bool policies);

  /// Says whether `step` has something to do.
  bool busy() const;

  /// Returns what to propose next. Shape: the last one was applied, or
  /// `failed`.
  result<retention_step> step(stored_history& in, const retention_terms& by);

  void failed();

  /// Says whether something stays on disk for a member or a webhook.
  bool held() const {
    return held_;
  }

private:
  void trim(stored_history& in, retention_step& out);

  group_id group_;
  policy_walk policies_;
  removal_walk removal_;
  expiry_scan expiry_;
  /// The cut on disk may not say so yet.
  raft::log_index trimmed_ = 0;
  raft::log_index trim_to_ = 0;
  unsigned turn_ = 0;
  bool trims_ = false;
  bool away_ = false;
  bool held_ = false;
};

} // namespace jindou::storage
