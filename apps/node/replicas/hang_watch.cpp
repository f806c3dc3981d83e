#include "apps/node/replicas/hang_watch.hpp"

#include "apps/node/replicas/applier_router.hpp"
#include "messages/scheduling/scheduler.hpp"

#include <string>
#include <vector>

namespace jindou::app {

namespace {

std::vector<std::string> watched_part_names(std::size_t appliers) {
  std::vector<std::string> res{"raft-host", "log-writer"};
  for (std::size_t i = 0; i < appliers; ++i)
    res.push_back(applier_name(i));
  return res;
}

} // namespace

hang_watch::hang_watch(caf::actor_system& system, std::size_t appliers)
    : times_(scheduling::service_times_of(system)),
      appliers_(appliers),
      detector_(watched_part_names(appliers)) {
  look();
}

void hang_watch::look() {
  std::vector samples{times_->raft_host_progress.read(),
                      times_->log_writer_progress.read()};
  for (std::size_t i = 0; i < appliers_; ++i)
    samples.push_back(times_->applier_progress.at(i).read());
  last_ = std::make_shared<const hang_detector::report>(
    detector_.look(samples, hang_detector::clock::now()));
}

} // namespace jindou::app
