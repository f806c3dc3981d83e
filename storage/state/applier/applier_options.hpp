#pragma once

#include "messages/actors.hpp"
#include "messages/log/applied_listener.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/cache_validity.hpp"
#include "storage/state/state_store.hpp"

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::storage {

/// Group of each slot.
using group_map = std::array<group_id, limits::slots>;

struct applier_options {
  shared_options config;
  /// Its duplicate window is that of `config`.
  state_options state;
  /// What the start of the store found; only read when the applier starts.
  std::shared_ptr<const start_report> report;
  std::shared_ptr<const group_map> groups;
  std::shared_ptr<jindou::cache_validity> cache_validity;
  metrics_ptr counters;
  log_writer_actor writer;
  std::vector<reader_actor> readers;
  /// Hears what is applied; may be null.
  std::shared_ptr<applied_listener> listener;
  /// Called once when the disk failed or a handler threw, and nothing may be
  /// answered any more; the node ends the process in it.
  std::function<void(const error&)> fatal;
};

/// Says what is missing; empty = nothing.
std::string validate(const applier_options& x);

} // namespace jindou::storage
