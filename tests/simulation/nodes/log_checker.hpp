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

/// The rules of consensus for one group. It judges by the jobs that stores have
/// called durable, and holds each store to its word at the next start.
class log_checker {
public:
  log_checker(timeline& time, group_id group) : time_(time), group_(group) {
    // nop
  }

  void written(node_id node, const log_job& job);

  /// A write has failed so that the next start may find it, or not.
  void in_doubt(node_id node, const log_job& job);

  void started(node_id node, const storage::replica_start& found);

  /// A replica is set aside or lost: nothing may take its place.
  void retired(node_id node) {
    replicas_[node].retired = true;
  }

  /// Looks at a core behind a turn of its host.
  void observe(node_id node, const raft::core& core);

  /// Returns whether nobody has applied that entry before.
  bool applied(node_id node, const record::head& entry, std::uint64_t digest);

  /// The largest index that was ever committed.
  log_index committed() const {
    return commits_.size() - 1;
  }

  /// Says whether the founding entry is on the disk of a node.
  bool founded(node_id node) const {
    return replicas_[node].disk.bootstrap != 0;
  }

  std::uint64_t elections() const {
    return leaders_.size();
  }

private:
  /// Entries are known by their crc, which covers index and term.
  struct platter {
    raft::hard_state vote{1, 0};
    std::vector<std::uint32_t> log{0, 0}; // by index
    log_index bootstrap = 0;

    void execute(const log_job& job);
    bool equals(const storage::replica_start& found) const;

    bool has(log_index index, std::uint32_t crc) const {
      return index < log.size() && log[index] == crc;
    }
  };

  struct replica {
    platter disk;
    std::vector<log_job> doubtful;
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
  std::array<replica, 6> replicas_; // by node
  std::map<term_t, node_id> leaders_;
  /// By index and term: the crcs of an entry and of the one before it.
  std::map<std::pair<log_index, term_t>, std::uint64_t> links_;
  std::vector<commit> commits_{2};           // by index
  std::vector<std::uint64_t> digests_{0, 0}; // by index
  bool founded_ = false;                     // among `commits_`
};

} // namespace jindou::sim::nodes
