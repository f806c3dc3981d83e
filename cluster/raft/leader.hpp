#pragma once

#include "cluster/raft/member_change.hpp"
#include "cluster/raft/progress.hpp"
#include "cluster/raft/replica.hpp"
#include "messages/raft/raft_peer.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <vector>

namespace jindou::raft {

/// The leader role. It appends, replicates and commits entries during one term.
class leader {
public:
  /// Appends a no-op entry. Committing it also commits the entries of earlier
  /// terms.
  explicit leader(replica& self);

  /// True if the no-op entry of this term is committed and applied. Only a
  /// ready leader accepts proposals.
  bool ready(const replica& self) const {
    return self.applied_index() >= noop_;
  }

  bool transferring() const {
    return transfer_.has_value();
  }

  /// Returns the index up to which replica `id` is known to have the leader's
  /// log on disk. `id` can be a peer or the leader itself.
  log_index match(const replica& self, replica_id id) const;

  /// Advances the time by one tick. Returns false if the leader must step down.
  bool tick(const replica& self);

  /// Handles an `append_ok` or `append_no` response of the current term.
  void on_answer(replica& self, const message& x);

  /// Handles a heartbeat that a peer sent in the current term.
  void on_heartbeat(replica& self, replica_id from, const heartbeat_row& row);

  /// Commits the entries that a majority of the voters has on disk.
  void advance_commit(replica& self) const;

  /// Sends pending entries and the commit index to each peer that is not in
  /// `blocked`.
  void replicate(replica& self, const std::set<replica_id>& blocked);

  // -- functions documented in `core` -----------------------------------------

  void fetched(replica& self, replica_id to, term_t before,
               std::span<const entry> entries);
  void unreachable(replica_id id);
  void caught_up(const replica& self, replica_id id, log_index applied);
  bool can_change(const replica& self) const;
  bool change(replica& self, const member_change& x);
  bool transfer(const replica& self, replica_id to);

  auto state() const {
    return std::tie(noop_, peers_, transfer_);
  }

private:
  struct peer {
    progress log;
    unsigned silent_ticks = 0;
    // The first index being read from the store for this peer, or 0.
    log_index fetching = 0;

    auto state() const {
      return std::tie(log, silent_ticks, fetching);
    }
  };

  struct lead_transfer {
    replica_id to = 0;
    unsigned ticks = 0;
    bool timeout_now_sent
      = false; // True after `timeout_now` was sent to the target.

    auto state() const {
      return std::tie(to, ticks, timeout_now_sent);
    }
  };

  static bool send_next(replica& self, replica_id id, peer& to);
  peer* find(replica_id id);
  bool responds(const replica& self, replica_id id) const;
  std::optional<std::vector<member>> changed(const replica& self,
                                             const member_change& x) const;

  log_index noop_;
  std::map<replica_id, peer> peers_; // All other members, also the learners.
  std::optional<lead_transfer> transfer_;
};

} // namespace jindou::raft
