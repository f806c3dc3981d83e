// Connects the service of the backups to the store and the cluster.

#include "apps/node/backup/backup_scheduler.hpp"
#include "apps/node/backup/erasure_check.hpp"
#include "apps/node/backup/log/log_service.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/files/file_wiring.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/wiring/service_store.hpp"
#include "storage/start/copied_directory.hpp"

#include <functional>
#include <utility>

namespace jindou::app {

namespace {

result<std::uint64_t, start_error> look_for_copy(const std::string& data_dir) {
  const auto db = open_for_service<storage::connection>(data_dir);
  if (!db)
    return db.error();
  const auto res = storage::read_copied_ms(**db);
  if (!res)
    return store_fault(data_dir, res.error());
  return *res;
}

} // namespace

std::function<void(const apply_order&)> node::impl::open_backup_inlet() {
  log_inlet_ = log_inlet::for_node(*config_);
  if (!log_inlet_)
    return nullptr;
  return std::bind_front(&log_inlet::add_committed, log_inlet_);
}

std::shared_ptr<storage::backup_log::entry_queue>
node::impl::backup_entries() const {
  return log_inlet_ ? log_inlet_->entries() : nullptr;
}

void node::impl::add_backup_log() {
  using storage::backup_log::log_keeper;
  auto keeper = std::make_shared<log_keeper>(log_keeper::parts{
    {config_->node.data_dir, file_status_->copied_ms},
    storage::backup_log::log_folder(config_->backup.dir, config_->node.id),
    replicas_->lineage().data_uuid,
    replicas_->started_with(),
    peers_ == nullptr,
    log_inlet_->entries()});
  services_->add<log_service>(actors::service_id::backup_log,
                              log_parts{log_inlet_,
                                        std::move(keeper),
                                        backup_status_,
                                        file_status_,
                                        {config_, replicas_->shared_health()}});
}

result<void, start_error> node::impl::open_backups() {
  const auto copied_ms = look_for_copy(config_->node.data_dir);
  if (!copied_ms)
    return copied_ms.error();
  file_status_->copied_ms = *copied_ms;
  if (log_inlet_)
    add_backup_log();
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
  parts.log = log_inlet_;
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
  return {};
}

} // namespace jindou::app
