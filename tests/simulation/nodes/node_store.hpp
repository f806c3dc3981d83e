#pragma once

#include "cluster/host_output.hpp"
#include "storage/error.hpp"
#include "storage/start/start_report.hpp"
#include "storage/state/state.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <memory>
#include <string>

namespace jindou::sim::nodes {

/// The data directory of a node: all in which the tiers differ. An error that
/// does not pass ends the process, as it does in a real node.
class node_store {
public:
  virtual ~node_store() = default;

  virtual storage::result<storage::start_report> open() = 0;

  /// The process ends without a last word to the store.
  virtual void close(bool power_lost) = 0;

  virtual storage::result<flush_result> write(const log_batch& batch) = 0;

  /// Returns the state to which an entry is to be applied next.
  virtual storage::state& state_for(group_id group, const apply_item&) {
    return state_of(group);
  }

  virtual storage::state& state_of(group_id group) = 0;
  virtual storage::result<stored_entries> fetch(const cluster::group_fetch& x)
    = 0;

  /// Damages the last record of a closed store. Returns whether it has.
  virtual bool rot() {
    return false;
  }

  // -- ordered by the world ---------------------------------------------------

  millis full_until = 0;
  /// One of the next calls to the disk fails, or the power goes in it. Lasts
  /// until the next `close`.
  bool failing = false;
};

/// Returns what the options of a node say, which differ if they are short.
inline duplicate_window window_at(node_id node, const plan& of) {
  return {of.window < 100 ? of.window * node : of.window};
}

/// Logs in vectors, and `memory_tables` that a start makes anew from the log.
std::unique_ptr<node_store> make_memory_store(timeline& time, node_id node,
                                              const std::string& uuid);

/// The real store on a `sim_disk`.
std::unique_ptr<node_store> make_sqlite_store(timeline& time, node_id node,
                                              const std::string& uuid);

} // namespace jindou::sim::nodes
