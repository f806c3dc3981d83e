// The part of `node_core` that adds the services which delete data.

#include "actors/services/file_sweeper/file_sweeper.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "apps/node/wiring/node_core.hpp"

#include <utility>

namespace jindou::app {

void node_core::add_file_sweeper(actors::service_host& to,
                                 actors::file_store_access files,
                                 std::function<bool()> node_stops) {
  to.add<actors::file_sweeper>(
    actors::service_id::file_sweeper,
    actors::file_sweeper_options{
      config_, stats_, file_status_, std::move(files),
      [ages = replicas_->ages()] { return ages->confirmed(); },
      [host = replicas_->host()](feature_level level) {
        return host->snapshot()->has_level(level);
      },
      std::move(node_stops)});
}

} // namespace jindou::app
