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

  /// Records that the node's replica is lost or was taken out of service as
  /// corrupt (quarantined). After that, the node must not vote or store entries
  /// in this group (rule I12).
  void retired(node_id node) {
    replicas_[node].retired = true;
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

  /// Returns true if the disk of `node` has the bootstrap entry, the membership
  /// entry that makes all nodes voters.
  bool has_bootstrap_entry(node_id node) const {
    return replicas_[node].disk.bootstrap != 0;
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
    log_index bootstrap = 0;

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
    bool retired = false;
  };

  struct commit {
    std::uint32_t crc = 0;
    term_t in_term = 1;
  };

  void check_leader(node_id node, const raft::core& core);
  void check_commit(const raft::entry& x, term_t term);

  timeline& time_;
  group_id group_;
  std::array<replica, 6> replicas_; // Indexed by node id.
  std::map<term_t, node_id> leaders_;
  /// Maps an entry's (index, term) to its CRC and the CRC of the previous
  /// entry.
  std::map<std::pair<log_index, term_t>, std::uint64_t> links_;
  std::vector<commit> commits_{2}; // The committed entries, by log index.
  // The checksum of the applied state after each entry, by log index. All
  // replicas must compute the same value.
  std::vector<std::uint64_t> digests_{0, 0};
  bool bootstrap_committed_
    = false; // True if the bootstrap entry has been committed.
};

} // namespace jindou::sim::nodes
