#pragma once

#include "actors/node_api/node_port.hpp"
#include "apps/node/retention/age_clock.hpp"
#include "messages/files/file_status.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/feature_level.hpp"

#include <functional>
#include <memory>
#include <thread>

namespace jindou::app {

struct file_sweeper_options {
  shared_options config;
  actors::node_port& node;
  metrics_ptr counters;
  std::shared_ptr<age_clock> ages;
  std::shared_ptr<file_status> status;
  /// True if all Raft groups have this feature level.
  std::function<bool(feature_level)> has_level;
};

/// Starts the thread that updates `status`. While the node leads Raft group 0,
/// it also deletes the files that no hold keeps. Shape: `node` outlives the
/// thread.
std::jthread start_file_sweeper(file_sweeper_options options);

} // namespace jindou::app
