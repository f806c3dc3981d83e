// Connects the service of the backups to the store and the cluster.

#include "apps/node/backup/backup_scheduler.hpp"
#include "apps/node/backup/erasure_check.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/files/file_wiring.hpp"
#include "apps/node/node_impl.hpp"

#include <utility>

namespace jindou::app {

void node::impl::open_backups() {
  user_files_ = std::make_shared<node_files>(config_, *port_);
  backup_space_ = std::make_shared<backup_space>(
    config_, replicas_->shared_health_to_update(), is_backup_keep_set_);
  backup_parts parts{
    config_,
    backup_status_,
    std::make_shared<file_backups>(config_, file_status_, user_files_->notes()),
    backup_space_,
    replicas_->writer(),
    replicas_->copies(),
    secret_paths_of(*config_),
    [this] { return replicas_->condition().damage(); }};
  if (peers_)
    parts.is_erased
      = erasure_check(config_->node.data_dir, replicas_->shared_health());
  schedule_parts schedule{replicas_->lineage(),
                          [this, of = replicas_->slots()->cache_validity] {
                            return built_ && of->serves();
                          },
                          [host = replicas_->host()] {
                            const auto list = host->snapshot()->list;
                            return list ? list->origin : std::string{};
                          }};
  backups_ = services_->add<backup_scheduler>(
    actors::service_id::backups, std::move(parts), std::move(schedule));
}

} // namespace jindou::app
