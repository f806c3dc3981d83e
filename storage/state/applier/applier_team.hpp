#pragma once

#include "storage/state/applier/applier_options.hpp"
#include "storage/state/applier/change_notifier.hpp"
#include "storage/state/applier/checkpoint_schedule.hpp"
#include "storage/state/applier/shared_replicas.hpp"

#include <caf/actor_addr.hpp>
#include <caf/send.hpp>

#include <atomic>
#include <cstddef>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::storage {

/// What the appliers of a node share (ADR 19). Thread-safe.
class applier_team {
public:
  /// Shape: `options.report` is set, and `size` is at least 1.
  static std::shared_ptr<applier_team> make(const applier_options& options,
                                            std::size_t size);

  applier_team(const applier_options& options, std::size_t groups,
               std::size_t size);

  std::size_t size() const {
    return members_.size();
  }

  /// Each applier calls this when it starts.
  void join(std::size_t number, caf::actor_addr applier);

  /// Sends an atom to an applier, unless it has ended or has not started.
  template <class Atom>
  void wake(std::size_t number, Atom why) {
    if (const auto to = member(number))
      caf::anon_send(to, why);
  }

  shared_replicas replicas;
  checkpoint_schedule schedule;
  /// The notifications of all appliers share one limit.
  const std::shared_ptr<notification_load> load
    = std::make_shared<notification_load>();
  /// The apply requests that wait in all appliers.
  std::atomic<std::size_t> waiting_requests{0};

private:
  applier_actor member(std::size_t number);

  std::mutex mutex_;
  std::vector<caf::actor_addr> members_;
};

} // namespace jindou::storage
