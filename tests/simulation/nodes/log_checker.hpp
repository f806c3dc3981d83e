#pragma once

#include "cluster/raft/core.hpp"
#include "storage/start/start_report.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace jindou::sim::nodes {

/// Checks the consensus rules for one Raft group. It tracks the write jobs that
/// each store has reported as durable, and checks that they are still there
/// when the store is next opened.
class log_checker {
public:
  log_checker(timeline& time, group_id group) : time_(time), group_(group) {
    // nop
  }

  void written(node_id node, const log_job& job);

  /// Records a failed write with an unknown outcome. The next start of the node
  /// may or may not find it on disk.
  void write_failed(node_id node, const log_job& job);

  void started(node_id node, const storage::replica_start& found);

  /// Checks a snapshot that the store of `node` has installed.
  void installed(node_id node, const storage::replica_start& found);

  /// Records a failed installation with an unknown outcome.
  void install_failed(node_id node) {
    nodes_[node].maybe_installed = true;
  }

  /// Records that the node's replica is corrupt. No snapshot may continue it
  /// under the same id (rule I12).
  void quarantined(node_id node) {
    replica_on(node).quarantined = true;
  }

  /// Sets whether the node runs on a data directory that no administrator has
  /// asked the cluster to accept. It must then store nothing (rule I12).
  void exclude(node_id node, bool excluded) {
    nodes_[node].excluded = excluded;
  }

  /// Checks the state of a node's Raft core against the consensus rules. It is
  /// called after the node's Raft host has run.
  void observe(node_id node, const raft::core& core);

  /// Checks an entry that `node` has applied. Returns true if this is the first
  /// time that any node has applied it.
  bool applied(node_id node, const record::head& entry, std::uint64_t digest);

  /// Returns the largest log index that any node has ever committed.
  log_index committed() const {
    return commits_.size() - 1;
  }

  /// Returns the newest committed membership.
  const raft::membership& members() const {
    return members_;
  }

  std::uint64_t elections() const {
    return leaders_.size();
  }

private:
  /// The expected contents of a replica's disk. An entry is represented by its
  /// CRC, which also covers its index and term.
  struct disk_image {
    raft::hard_state vote{1, 0};
    // The CRC of each entry, by log index.
    std::vector<std::uint32_t> log{0, 0};

    void execute(const log_job& job);
    bool equals(const storage::replica_start& found) const;

    bool has(log_index index, std::uint32_t crc) const {
      return index < log.size() && log[index] == crc;
    }
  };

  struct replica {
    disk_image disk;
    std::vector<log_job> maybe_written;
    raft::view view;
    log_index applied = 1;
    /// The last entry of the newest installed snapshot.
    log_index snapshot = 1;
    bool quarantined = false;
  };

  struct node_row {
    /// The replica that the node's store has now.
    raft::replica_id replica = 0;
    bool excluded = false, maybe_installed = false;
  };

  struct commit {
    std::uint32_t crc = 0;
    term_t in_term = 1;
  };

  void check_leader(node_id node, const raft::core& core);
  void check_commit(const raft::core& core, log_index index);
  void check_members(const raft::membership& next);
  void check_digest(const storage::replica_start& found) const;
  bool on_quorum(const raft::membership& of, log_index index) const;

  replica& replica_on(node_id node) {
    return replicas_[nodes_[node].replica];
  }

  timeline& time_;
  group_id group_;
  std::array<node_row, node_slots> nodes_;
  /// All replicas that have ever existed. What a lost replica has acknowledged
  /// still counts for a commit.
  std::map<raft::replica_id, replica> replicas_;
  std::map<term_t, node_id> leaders_;
  /// Maps an entry's (index, term) to its CRC and the CRC of the previous
  /// entry.
  std::map<std::pair<log_index, term_t>, std::uint64_t> links_;
  std::vector<commit> commits_{2}; // The committed entries, by log index.
  // The checksum of the applied state after each entry, by log index. All
  // replicas must compute the same value.
  std::vector<std::uint64_t> digests_{0, 0};
  raft::membership members_;
};

} // namespace jindou::sim::nodes
