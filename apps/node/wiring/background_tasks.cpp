// Starts the work beside the requests: the erasure and the export of users, the
// repair of unfinished changes, and the deletion of files.

#include "actors/services/file_sweeper/file_deletion.hpp"
#include "actors/services/repairs/change_finisher.hpp"
#include "apps/node/files/file_remover.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "apps/node/wiring/service_store.hpp"
#include "configs/src/command_line.hpp"

#include <tuple>
#include <utility>

namespace jindou::app {

result<void, start_error> node::impl::start_background_tasks() {
  if (auto ok = add_erasure(*services_, actions_); !ok)
    return ok;
  const auto exported
    = open_for_service<storage::scanned_store>(config_->node.data_dir);
  if (!exported)
    return exported.error();
  port_->exports = services_->add<user_exporter>(actors::service_id::exports,
                                                 config_, *exported);
  services_->add<actors::change_finisher>(actors::service_id::repairs, stats_);
  add_file_sweeper(*services_,
                   {[this](const std::string& key) {
                      return can_still_get_file(*config_, key,
                                                port_->external_ms());
                    },
                    [this](const std::string& key) {
                      return remove_file(*config_, key, port_->external_ms());
                    }},
                   [this] { return stopping_.load(); });
  return {};
}

result<void, start_error> node::impl::start_services(actors::node_part part) {
  if (await_reply<void>(
        [&](auto done) { services_->start(part, std::move(done)); }))
    return {};
  return start_error{configs::exit_failed,
                     "timeout while waiting for the background services to "
                     "start. Earlier log lines may show the reason"};
}

/// It waits beyond `deadline` for a service that blocks, because the service
/// still uses the node. The process ends itself after `node.shutdown-time`.
void node::impl::stop_services(actors::node_part part,
                               std::chrono::steady_clock::time_point deadline) {
  if (services_)
    std::ignore = await_reply<void>(
      [&](auto done) { services_->stop(part, deadline, std::move(done)); },
      std::chrono::years{1});
}

} // namespace jindou::app
