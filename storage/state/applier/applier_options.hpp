#pragma once

#include "messages/actors.hpp"
#include "messages/log/changes/applied_listener.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/cache_validity.hpp"
#include "storage/sqlite/sqlite_cached_reads.hpp"
#include "storage/start/store_start.hpp"
#include "storage/state/state_connection.hpp"
#include "storage/store_health.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::storage {

/// Maps each slot (a hash partition of the channels and users) to the Raft
/// group that stores it.
using group_map = std::array<group_id, limits::slots>;

class applier_team;

struct applier_options {
  shared_options config;
  /// The options of the state store. The applier replaces their limits for
  /// duplicate detection with those from `config`.
  state_options state;
  /// The data that was read when the store was opened. The applier uses it only
  /// during its own start.
  std::shared_ptr<const start_report> report;
  std::shared_ptr<const group_map> groups;
  std::shared_ptr<jindou::cache_validity> cache_validity;
  metrics_ptr counters;
  log_writer_actor writer;
  std::vector<reader_actor> readers;
  /// Receives notifications about applied entries. May be null.
  std::shared_ptr<applied_listener> listener;
  /// Called once after a disk failure or an exception in a handler. The applier
  /// must not respond to any request after that, and the node ends the process
  /// in this callback.
  std::function<void(const error&)> fatal;
  /// Receives the applied index of each group.
  std::shared_ptr<store_health> health = std::make_shared<store_health>();
  /// If it is null, the applier is the only one of its node.
  std::shared_ptr<applier_team> team = nullptr;
  /// The applier's place in the team, from 0.
  std::size_t number = 0;
  /// Reads the pages of queries.
  cached_read read_cached = read_without_waiting;
  /// Returns the time by which messages expire. Units: ms since 1970.
  std::function<std::uint64_t()> now = [] {
    const auto wall = std::chrono::system_clock::now().time_since_epoch();
    return static_cast<std::uint64_t>(wall / std::chrono::milliseconds{1});
  };
};

/// Returns a description of the missing options, or an empty string if none are
/// missing.
std::string validate(const applier_options& x);

} // namespace jindou::storage
