#pragma once

#include "cluster/host.hpp"
#include "messages/raft/cache_validity.hpp"
#include "storage/state/applier/apply_progress.hpp"
#include "tests/simulation/nodes/environment.hpp"
#include "tests/simulation/nodes/node_store.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace jindou::sim::nodes {

/// A message in the mailbox of a Raft host, written as a call to the host.
using host_input = std::function<void(cluster::host&)>;

/// Simulates the log writer, the appliers and the log reader of one node. Each
/// runs with its own random delays. They report all their work to the checkers.
class store_threads {
public:
  struct ports {
    std::function<void(host_input)> to_host;
    /// Called after a store error that must end the process.
    std::function<void()> fatal;
    const millis* frozen_until = nullptr;
  };

  store_threads(environment& env, node_id node, ports with);
  store_threads(const store_threads&) = delete;

  /// Opens the store. Returns an empty value if the disk has failed.
  std::optional<storage::start_report> open(cache_validity& versions);
  void close(bool power_lost);

  /// Takes the writes, apply requests and reads out of the Raft host's output
  /// and queues them.
  void take(cluster::host_output& from);

  /// Returns the state of `group`, or null if the store is closed, has failed
  /// or is corrupt.
  storage::state* state_of(group_id group);

  /// Handles a store error by ending the process. An error that no injected
  /// failure explains violates rule I7.
  void failed(const storage::error& why);

  /// Either corrupts one record of the closed store or erases the whole store.
  void ruin();

  /// Erases the closed store. The new one has another UUID.
  void wipe();

  /// Writes the first entries of a cluster that the last release has created.
  /// Shape: the store is new and closed.
  void preset(const log_batch& batch);

  /// Quarantines a replica of the running node. Returns false if it could not.
  bool quarantine(group_id group);

  bool has_quarantined_replica() const {
    return !quarantined_.empty();
  }

  /// Makes the next start use a boot number above `boot`.
  void keep_boot(std::uint64_t boot);

  const std::string& uuid() const {
    return uuid_;
  }

  /// The level that a program must know to open the store.
  feature_level store_level() const {
    return store_level_;
  }

  node_store& store() {
    return *store_;
  }

  /// Stops the applier of `group` until the time `until`. The others go on.
  void hang_applier(group_id group, millis until);

  /// Returns the time from which no applier hangs.
  millis appliers_hang_until() const;

  millis writer_hangs_until = 0;
  /// Unless it is 0, each write takes from a quarter of this time to all of it.
  millis slow_write = 0;
  /// True if the running program stands for the last release.
  bool old_program = false;
  /// True if the Raft host has a member list, so that the log can be trimmed.
  bool has_list = false;

private:
  struct applier {
    timeline::timer turn = 0;
    std::deque<apply_order_ptr> orders{};
    millis hangs_until = 0;
  };

  void format();
  void begin_write();
  void write();
  bool follows(const log_batch& batch) const;
  applier& applier_of(group_id group);
  void apply(applier& by);
  bool apply_next(storage::apply_progress& x);
  void fetch();
  bool is_trimmed(const cluster::group_fetch& x);
  void migrate(feature_level level);
  void copy();
  result<snapshot_chunk> read_chunk(const snapshot_read& x);
  result<void> write_chunk(const snapshot_write& x);
  result<raft::restored> install(const snapshot_install& x);
  errc refusal_of(const storage::error& why);

  environment& env_;
  node_id node_;
  ports ports_;
  timeline::timer writer_, reader_, copier_;
  std::vector<applier> appliers_;
  std::string uuid_;
  std::unique_ptr<node_store> store_;
  // The object that tells the node's actors whether their cached data is still
  // valid. Null while the store is closed or has failed.
  cache_validity* versions_ = nullptr;
  std::deque<log_batch> batches_;
  std::deque<cluster::group_fetch> fetches_;
  // For each Raft group, the serial number of the last completed log write.
  std::vector<std::uint64_t> jobs_;
  // For each Raft group, the results so far of proposals that have several
  // entries and are only partly applied.
  std::vector<storage::proposal_parts> parts_;
  std::deque<cluster::snapshot_call> copies_;
  // For each Raft group, the last entry that counts as deleted from the log.
  std::vector<log_index> trimmed_;
  std::set<group_id> quarantined_;
  bool corrupted_ = false;
  feature_level store_level_ = first_feature_level;
};

} // namespace jindou::sim::nodes
