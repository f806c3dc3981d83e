#pragma once

#include "storage/chat/history/retention/retention_step.hpp"

namespace jindou::storage {

/// Iterates over the channels of a group and creates commands that hide the
/// messages which the retention policies do not keep.
class policy_walk {
public:
  /// Starts a pass over all channels, unless one is already running.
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
  /// The last sequence number that was checked in the current channel
  /// (`next_`). If the channel's retention policy changes, the check starts
  /// again.
  message_seq looked_to_ = 0;
  retention_policy policy_;
};

/// Iterates over the channels in which retention has hidden messages from
/// reads. It creates commands that permanently remove those messages, once no
/// cluster member and no webhook needs them.
class removal_walk {
public:
  /// Starts a pass, unless one is already running or nothing has changed since
  /// the last pass.
  void begin(stored_history& in, raft::log_index trimmed);

  bool busy() const {
    return next_ != 0;
  }

  /// True if the last pass kept some messages because a webhook has not
  /// processed them yet.
  bool awaits_webhook() const {
    return awaits_webhook_;
  }

  void go_on(stored_history& in, retention_step& out);

private:
  struct bounds {
    raft::log_index hidden_at = 0;
    raft::log_index trimmed = 0;
    position trimmed_at = 0;
    reported_position reported = {};

    bool operator==(const bounds&) const = default;
  };

  bool visit(stored_history& in, const channel& x, retention_step& out);
  bool may_go(position pos, position reported_at);

  bounds bounds_;
  chan_t next_ = 0;
  /// The sequence number up to which removal has been proposed for the channel
  /// `next_`. The channel's row on disk may still have an older value.
  std::uint32_t removed_to_ = 0;
  /// False if the last pass has shown that no message is hidden as of
  /// `bounds_.hidden_at`.
  bool may_have_hidden_ = false;
  bool awaits_compaction_ = false;
  bool awaits_webhook_ = false;
};

} // namespace jindou::storage
