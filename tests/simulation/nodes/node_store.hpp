#pragma once

#include "cluster/host_output.hpp"
#include "storage/error.hpp"
#include "storage/start/start_report.hpp"
#include "storage/state/state.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <memory>
#include <string>
#include <vector>

namespace jindou::sim::nodes {

/// The interface to the data directory of a simulated node. It has an in-memory
/// implementation (tier A) and a SQLite implementation (tier B), and the tiers
/// differ in nothing else. An error that is not temporary ends the node's
/// process, as in a real node.
class node_store {
public:
  virtual ~node_store() = default;

  virtual storage::result<storage::start_report> open() = 0;

  /// Simulates the end of the process without a clean shutdown of the store.
  virtual void close(bool power_lost) = 0;

  virtual storage::result<flush_result> write(const log_batch& batch) = 0;

  /// Returns the group's state, to which the caller then applies the given
  /// entry.
  virtual storage::state& state_for(group_id group, const apply_item&) {
    return state_of(group);
  }

  virtual storage::state& state_of(group_id group) = 0;
  virtual storage::result<stored_entries> fetch(const cluster::group_fetch& x)
    = 0;

  /// Quarantines the replica of a group, for this process and all later ones.
  virtual storage::result<void> quarantine(group_id group) = 0;

  /// Writes a state checkpoint of all that the group has applied.
  virtual storage::result<void> checkpoint(group_id group) = 0;

  /// Makes the next start use a boot number above `boot`.
  virtual storage::result<void> keep_boot(std::uint64_t boot) = 0;

  // -- snapshots, as in `snapshot_port` ---------------------------------------

  virtual storage::result<snapshot_chunk> read(const snapshot_read& x) = 0;
  virtual void end_transfer(std::uint64_t transfer) = 0;
  virtual storage::result<void> write_chunk(const snapshot_write& x) = 0;
  virtual storage::result<storage::replica_start>
  install(const snapshot_install& x) = 0;
  virtual void discard(group_id group) = 0;

  // -- injected failures ------------------------------------------------------

  /// Corrupts the last log record of a closed store. Returns false if it could
  /// not.
  virtual bool corrupt_last_record() {
    return false;
  }

  millis full_until = 0;
  /// If true, one of the next disk operations fails or is interrupted by a
  /// power failure. The flag stays set until the next `close`.
  bool failing = false;
};

/// Returns how many recent messages `node` is configured to search for
/// duplicates. Small limits differ between the nodes, to check that local
/// options do not affect the replicated state.
inline duplicate_window window_at(node_id node, const plan& of) {
  return {of.window < 100 ? of.window * node : of.window};
}

/// Returns the entries of `cluster.members` on `node`: the first members, and
/// the node itself.
inline std::vector<peer::address> configured_at(node_id node, const plan& of) {
  std::vector<peer::address> res;
  for (node_id id = 1; id <= of.nodes + of.spares; ++id)
    if (id <= of.nodes || id == node)
      res.push_back({id, "node-" + std::to_string(id), 5400});
  return res;
}

/// Creates an in-memory store (tier A). It keeps logs in vectors and states in
/// `memory_tables`, which it rebuilds from the log when the node starts.
std::unique_ptr<node_store> make_memory_store(timeline& time, node_id node,
                                              const std::string& uuid);

/// Creates the real SQLite store on a simulated disk (tier B).
std::unique_ptr<node_store> make_sqlite_store(timeline& time, node_id node,
                                              const std::string& uuid);

} // namespace jindou::sim::nodes
