#pragma once

#include "cluster/raft/progress.hpp"
#include "cluster/raft/replica.hpp"
#include "messages/basics/bytes.hpp"
#include "messages/raft/raft_peer.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <vector>

namespace jindou::raft {

/// What became of the wish to turn guests into members.
enum class bootstrap : std::uint8_t {
  begun,
  not_bootstrap_node, ///< no ready sole voter, or the entry is in the log
                      ///< already
  wrong_list,     ///< not sorted by id, an id twice, or the founder is no voter
  learner_behind, ///< one is unheard of, or more than a window from the end
};

/// The role that appends, replicates and commits, for one term.
class leader {
public:
  /// Appends the no-op with which earlier entries will commit.
  explicit leader(replica& self);

  /// Says whether the no-op is committed and applied.
  bool ready(const replica& self) const {
    return self.applied_index() >= noop_;
  }

  bool transferring() const {
    return transfer_.has_value();
  }

  /// Returns the match index of a peer or of the leader itself.
  log_index match(const replica& self, replica_id id) const;

  /// One step of time; returns whether the replica may lead on.
  bool tick(const replica& self);

  /// Takes an `append_ok` or `append_no` of this term.
  void on_answer(replica& self, const message& x);

  /// Takes a beat of this term.
  void on_heartbeat(replica& self, replica_id from, const heartbeat_row& row);

  /// Commits what a majority has on disk.
  void advance_commit(replica& self) const;

  /// Sends what is due to each peer that is not `blocked`.
  void replicate(replica& self, const std::set<replica_id>& blocked);

  // -- as in `core` -----------------------------------------------------------

  void fetched(replica& self, replica_id to, term_t before,
               std::span<const entry> entries);
  void unreachable(replica_id id);
  bootstrap found(replica& self, std::vector<member> members);
  bool transfer(const replica& self, replica_id to);

  auto state() const {
    return std::tie(noop_, peers_, transfer_);
  }

private:
  struct peer {
    progress log;
    unsigned silent_ticks = 0;
    log_index fetching = 0; // the first entry that the store is asked for
    bool learner = false;

    auto state() const {
      return std::tie(log, silent_ticks, fetching, learner);
    }
  };

  struct lead_transfer {
    replica_id to = 0;
    unsigned ticks = 0;
    bool told = false; // timeout_now has left

    auto state() const {
      return std::tie(to, ticks, told);
    }
  };

  static bool send_next(replica& self, replica_id id, peer& to);
  peer* find(replica_id id);

  log_index noop_;
  std::map<replica_id, peer> peers_;
  std::optional<lead_transfer> transfer_;
};

} // namespace jindou::raft
