// Connects the service of the backups to the store and the cluster.

#include "actors/inspection/alerts/cluster/cluster_copy.hpp"
#include "apps/node/backup/backup_scheduler.hpp"
#include "apps/node/backup/log/log_service.hpp"
#include "apps/node/backup/offsite/offsite_wiring.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/node_impl.hpp"
#include "apps/node/wiring/files/file_wiring.hpp"
#include "apps/node/wiring/service_store.hpp"
#include "messages/basics/try.hpp"
#include "storage/chat/history/retention/erasure_horizon.hpp"
#include "storage/start/copied_directory.hpp"
#include "storage/store_health.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace jindou::app {

namespace {

/// Returns the check for `backup_parts::is_erased`.
std::function<bool(std::int64_t)>
erasure_check(const std::string& data_dir,
              std::shared_ptr<const storage::store_health> health) {
  return [path = data_dir + "/store.db",
          of = std::move(health)](std::int64_t began_ms) {
    // A busy node always has some released rows.
    if (of->erased_to_ms >= began_ms)
      return true;
    auto db = storage::connection::open({.path = path, .read_only = true});
    if (!db)
      return true; // A store that cannot be read must not delay its backup.
    const auto released = storage::has_released_rows(*db, *of);
    return !released || !*released;
  };
}

result<std::uint64_t, start_error> look_for_copy(const std::string& data_dir) {
  TRY(db, open_for_service<storage::connection>(data_dir));
  const auto res = storage::read_copied_ms(*db);
  if (!res)
    return store_fault(data_dir, res.error());
  return *res;
}

std::shared_ptr<storage::backup_log::log_keeper>
keeper_for(const option_values& config, const local_replicas& replicas,
           const log_inlet& inlet, std::uint64_t copied_ms) {
  using storage::backup_log::log_keeper;
  return std::make_shared<log_keeper>(log_keeper::parts{
    {config.node.data_dir, copied_ms},
    storage::backup_log::log_folder(config.backup.dir, config.node.id),
    replicas.lineage().data_uuid,
    replicas.started_with(),
    !actors::runs::in_cluster(config),
    inlet.entries()});
}

std::function<std::string()> cluster_origin_of(const local_replicas& replicas) {
  return [host = replicas.host()] {
    const auto list = host->snapshot()->list;
    return list ? list->origin : std::string{};
  };
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees it
schedule_parts schedule_parts_of(const local_replicas& replicas,
                                 const std::atomic<bool>& is_built) {
  return {replicas.lineage(),
          [&is_built, of = replicas.slots()->cache_validity] {
            return is_built && of->serves();
          },
          cluster_origin_of(replicas),
          [clock = replicas.ages()] { return clock->confirmed() != 0; }};
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void add_cluster_copy_gauge(metrics& to, const local_replicas& replicas) {
  to.gauge("jindou_offsite_member_gone",
           "1 if members of the cluster had backup.url, and none of them "
           "responds. Otherwise 0.",
           "", [host = replicas.host()] {
             const auto x
               = actors::inspection::cluster_copy_of(*host->snapshot());
             return x.is_gone ? 1.0 : 0.0;
           });
}

} // namespace

result<void, start_error> node::impl::open_backups() {
  add_cluster_copy_gauge(*stats_, *replicas_);
  TRY(copied_ms, look_for_copy(config_->node.data_dir));
  file_status_->copied_ms = copied_ms;
  if (log_inlet_)
    services_->add<log_service>(
      actors::service_id::backup_log,
      log_parts{log_inlet_,
                keeper_for(*config_, *replicas_, *log_inlet_, copied_ms),
                backup_status_,
                file_status_,
                {config_, replicas_->shared_health()},
                peers_ ? cluster_origin_of(*replicas_) : nullptr});
  user_files_ = std::make_shared<node_files>(config_, *port_);
  backup_space_ = std::make_shared<backup_space>(
    config_, replicas_->shared_health_to_update());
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
  backups_ = services_->add<backup_scheduler>(
    actors::service_id::backups, std::move(parts),
    schedule_parts_of(*replicas_, built_));
  return add_offsite(*services_,
                     {config_, config_file_, replicas_->lineage().data_uuid,
                      backup_status_, replicas_->ages()});
}

} // namespace jindou::app
