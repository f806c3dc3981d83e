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
#include <vector>

namespace jindou::sim::nodes {

/// A message in the mailbox of a raft host.
using host_input = std::function<void(cluster::host&)>;

/// Log writer, applier and reader of one node, each at its own pace. They show
/// the checkers all that they do.
class store_threads {
public:
  struct ports {
    std::function<void(host_input)> to_host;
    /// The process has to end.
    std::function<void()> fatal;
    const millis* frozen_until = nullptr;
  };

  store_threads(environment& env, node_id node, ports with);
  store_threads(const store_threads&) = delete;

  /// Returns nothing if the disk has failed.
  std::optional<storage::start_report> open(cache_validity& versions);
  void close(bool power_lost);

  /// Takes what is for the store out of a host's output.
  void take(cluster::host_output& from);

  /// Returns null while there is nothing to read from.
  storage::state* state_of(group_id group);

  /// Hears of an error of the store, for which there must be a cause.
  void failed(const storage::error& why);

  /// Damages a record of the closed store, or else loses all of it.
  void ruin();

  node_store& store() {
    return *store_;
  }

  millis writer_hangs_until = 0, applier_hangs_until = 0;

private:
  void format();
  void write();
  bool follows(const log_batch& batch) const;
  void apply();
  bool apply_next(storage::apply_progress& x);
  void fetch();

  environment& env_;
  node_id node_;
  ports ports_;
  timeline::timer writer_, applier_, reader_;
  std::unique_ptr<node_store> store_;
  cache_validity* versions_ = nullptr; // null: closed or failed
  std::deque<log_batch> batches_;
  std::deque<apply_order_ptr> orders_;
  std::deque<cluster::group_fetch> fetches_;
  std::vector<std::uint64_t> jobs_;            // the last written, by group
  std::vector<storage::proposal_parts> parts_; // by group
  bool rotten_ = false, replaced_ = false;
};

} // namespace jindou::sim::nodes
