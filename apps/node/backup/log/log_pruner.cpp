#include "apps/node/backup/log/log_pruner.hpp"

#include "actors/services/service_table.hpp"
#include "apps/node/backup/backup_space.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/log_pruning.hpp"

#include <spdlog/spdlog.h>

#include <chrono>
#include <utility>

namespace jindou::app {

namespace {

/// The off-site copy needs this time for the end of a segment.
constexpr std::chrono::seconds upload_grace{60};

} // namespace

log_pruner::log_pruner(shared_options config,
                       std::shared_ptr<const backup_status> status)
    : config_(std::move(config)),
      status_(std::move(status)),
      folder_(storage::backup_log::log_folder(config_->backup.dir,
                                              config_->node.id)) {
  // nop
}

bool log_pruner::is_starting() const {
  const auto log = status_->log();
  return actors::runs::with_backup_log(*config_) && log.history.empty()
         && log.fault.empty();
}

/// A history that the node begins during the check looks like that of another.
bool log_pruner::shares_folder() {
  const auto own = status_->log().history;
  const auto res = storage::backup_log::has_other_writer(folder_, own);
  if (res && !own.empty() && own == status_->log().history
      && !std::exchange(has_warned_, true))
    spdlog::warn("[backup-dir-shared] another running node with the same "
                 "node.id uses {}. Neither node deletes old backups meanwhile. "
                 "Give a copy or a rehearsal its own backup.dir.",
                 config_->backup.dir);
  return res;
}

void log_pruner::prune(const storage::backup_series& all) {
  const auto bases = all.log_starts();
  const auto own = status_->log().history;
  // A folder that cannot be read shows no backup. A log that has failed does
  // not show which history it continues.
  if (bases.empty() || (own.empty() && actors::runs::with_backup_log(*config_))
      || shares_folder())
    return;
  warn_unless_removed(storage::backup_log::prune_log(
    folder_, bases, own,
    config_->backup.url.empty() ? std::chrono::seconds{0} : upload_grace));
}

} // namespace jindou::app
