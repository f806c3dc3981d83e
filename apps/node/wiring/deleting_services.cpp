// The part of `node_core` that adds the services which delete data.

#include "actors/chat/files/service/file_sweeper.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "apps/node/back_end/push_wiring.hpp"
#include "apps/node/sudden_end.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "apps/node/wiring/retention/retention_runner.hpp"
#include "apps/node/wiring/service_store.hpp"
#include "apps/node/wiring/users/user_eraser.hpp"
#include "messages/basics/try.hpp"

#include <utility>

namespace jindou::app {

result<void, start_error> node_core::add_retention(
  actors::service_host& to,
  std::shared_ptr<storage::backup_log::entry_queue> backup_entries) {
  TRY(store, open_for_service<storage::stored_history>(config_->node.data_dir));
  to.add<retention_runner>(
    actors::service_id::retention,
    retention_options{
      config_, stats_, store, peers_ ? replicas_->host() : nullptr,
      replicas_->shared_health_to_update(), replicas_->damaged_messages(),
      replicas_->writer(), store_failed, replicas_->ages(),
      push_providers_in(*config_), std::move(backup_entries)});
  return {};
}

result<void, start_error>
node_core::add_erasure(actors::service_host& to,
                       std::shared_ptr<actors::admin_actions> actions) {
  TRY(store, open_for_service<storage::scanned_store>(config_->node.data_dir));
  const erasure_options options{config_,
                                store,
                                stats_,
                                replicas_->shared_health_to_update(),
                                online_,
                                replicas_->node(),
                                peers_ ? replicas_->host() : nullptr,
                                user_events_,
                                std::move(actions)};
  to.add<user_eraser>(actors::service_id::erasure, options);
  stats_->gauge(
    "jindou_user_erasures_running",
    "Number of jobs of /user/erase that are not done yet. All nodes of a "
    "cluster report the same jobs.",
    "", [x = options.health] { return static_cast<double>(x->user_erasures); });
  stats_->gauge(
    "jindou_group_erasures_running",
    "Number of jobs of /channel/erase that are not done yet. All nodes of a "
    "cluster report the same jobs.",
    "",
    [x = options.health] { return static_cast<double>(x->group_erasures); });
  return {};
}

void node_core::add_file_sweeper(actors::service_host& to,
                                 actors::file_store_access files,
                                 std::function<bool()> node_stops) {
  to.add<actors::file_sweeper>(
    actors::service_id::file_sweeper,
    actors::file_sweeper_options{
      config_, stats_, file_status_, std::move(files),
      [ages = replicas_->ages()] { return ages->confirmed(); },
      std::move(node_stops)});
}

} // namespace jindou::app
