#pragma once

#include "apps/node/retention/retention_runner.hpp"
#include "storage/cut_work.hpp"
#include "storage/retention/eraser.hpp"

#include <chrono>
#include <memory>

namespace jindou::app {

/// Hands the steps of a `storage::eraser` to the log writer, one at a time and
/// at the pace of the options. Every node erases for itself.
class erasure_runner {
public:
  using clock = std::chrono::steady_clock;

  /// `pause` lies between two sweeps.
  erasure_runner(storage::connection& db, const retention_options& options,
                 clock::duration pause);

  /// Does what is due, and returns when more is.
  clock::time_point turn();

private:
  clock::duration step();

  const retention_options& options_;
  storage::eraser eraser_;
  clock::duration pause_;
  clock::time_point due_ = clock::now() + pause_;
  /// Since when a sweep is under way; zero if none is.
  std::chrono::system_clock::duration begun_{};
  /// The store refused writes then, so the sweep may lack rows of any age.
  bool cuts_wait_ = false;
  /// The writer lets go of it when it is durable.
  std::weak_ptr<storage::cut_work> writing_;
};

} // namespace jindou::app
