#include "apps/node/wiring/background_tasks.hpp"

#include "actors/services/repairs/change_finisher.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "apps/node/wiring/files/file_wiring.hpp"
#include "apps/node/wiring/service_store.hpp"
#include "configs/src/command_line.hpp"
#include "messages/basics/try.hpp"

#include <tuple>
#include <utility>

namespace jindou::app {

/// Adds the remaining services that need the pools, and starts all of those.
result<void, start_error> node::impl::start_background_tasks() {
  open_search();
  TRY(add_erasure(*services_, actions_));
  TRY(exported,
      open_for_service<storage::scanned_store>(config_->node.data_dir));
  port_->exports = services_->add<user_exporter>(actors::service_id::exports,
                                                 config_, exported);
  services_->add<actors::change_finisher>(actors::service_id::repairs, stats_);
  add_file_sweeper(*services_, user_files_->for_sweeper(),
                   [this] { return stopping_.load(); });
  return start_services(*services_, actors::node_part::pools);
}

result<void, start_error> start_services(const actors::service_host& all,
                                         actors::node_part part) {
  if (await_reply<void>([&](auto done) { all.start(part, std::move(done)); }))
    return {};
  return start_error{configs::exit_failed,
                     "timeout while waiting for the background services to "
                     "start. Earlier log lines may show the reason"};
}

void stop_services(const actors::service_host* all, actors::node_part part,
                   std::chrono::steady_clock::time_point deadline) {
  if (all != nullptr)
    std::ignore = await_reply<void>(
      [&](auto done) { all->stop(part, deadline, std::move(done)); },
      std::chrono::years{1});
}

} // namespace jindou::app
