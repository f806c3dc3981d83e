#pragma once

#include "apps/node/replicas/hang_detector.hpp"

#include <caf/fwd.hpp>

#include <atomic>
#include <cstddef>
#include <memory>

namespace jindou::scheduling {
struct service_times;
} // namespace jindou::scheduling

namespace jindou::app {

/// Feeds a `hang_detector` with the progress of a node's parts, and publishes
/// its report. It needs no actor, no timer and no lock of these parts.
class hang_watch {
public:
  hang_watch(caf::actor_system& system, std::size_t appliers);

  /// The main thread calls this at least once per `hang_detector::interval`.
  void look();

  /// Any thread may call this. The result is never null.
  std::shared_ptr<const hang_detector::report> last() const {
    return last_.load();
  }

private:
  std::shared_ptr<const scheduling::service_times> times_;
  std::size_t appliers_;
  hang_detector detector_;
  std::atomic<std::shared_ptr<const hang_detector::report>> last_;
};

} // namespace jindou::app
