#pragma once

#include "storage/retention/retention_step.hpp"

namespace jindou::storage {

/// Goes through the channels of a group and hides what their policies do not
/// keep.
class policy_walk {
public:
  /// Unless it is under way.
  void begin() {
    next_ = busy() ? next_ : 1;
  }

  bool busy() const {
    return next_ != 0;
  }

  void go_on(stored_history& in, const retention_terms& by,
             retention_step& out);

private:
  bool visit(stored_history& in, const retention_terms& by,
             retention_step& out);

  chan_t next_ = 0;
  /// Of that channel, and by what.
  message_seq looked_to_ = 0;
  retention_policy policy_;
};

/// Goes through the channels that have hidden messages and removes those which
/// neither a member nor a webhook can ask for any more.
class removal_walk {
public:
  /// Begins unless it is under way, or nothing has changed since the last time.
  void begin(stored_history& in, raft::log_index trimmed);

  bool busy() const {
    return next_ != 0;
  }

  /// Says whether the last walk has left something for a webhook.
  bool awaits_webhook() const {
    return awaits_webhook_;
  }

  void go_on(stored_history& in, retention_step& out);

private:
  struct bounds {
    raft::log_index hidden_at = 0;
    raft::log_index trimmed = 0;
    position trimmed_at = 0;
    position reported_at = 0;

    bool operator==(const bounds&) const = default;
  };

  bool visit(stored_history& in, const channel& x, retention_step& out);
  bool may_go(position pos);

  bounds bounds_;
  chan_t next_ = 0;
  /// Of that channel; its row on disk may not say so yet.
  std::uint32_t removed_to_ = 0;
  bool awaits_fold_ = false;
  bool awaits_webhook_ = false;
};

} // namespace jindou::storage
