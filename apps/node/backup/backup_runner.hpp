#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/backup/backup_job.hpp"

#include <functional>
#include <memory>
#include <string>

namespace jindou::app {

/// Makes backups of the running store, one at a time. It waits in the mailbox
/// of its service, and leaves the disk to blocking jobs. The end of each backup
/// wakes the service.
class backup_runner {
public:
  using end_handler = std::function<void(const backup_state&)>;

  backup_runner(actors::service_context& context, backup_parts parts);

  /// Removes the backup that the node was writing when it was killed. No backup
  /// begins before this has ended.
  actors::waiting<void> remove_interrupted();

  /// Begins a backup into an absolute path. Returns why it cannot, or "". Only
  /// a scheduled backup has a `then`.
  std::string start(const std::string& dir, end_handler then = {});

  bool is_busy() const {
    return parts_.status->state().is_under_way();
  }

private:
  actors::waiting<void> run(std::shared_ptr<backup_job> job, end_handler then);
  actors::waiting<bool> catch_up() const;
  actors::waiting<void> await_erasure() const;
  actors::waiting<storage::log_start> begin_segment() const;

  actors::service_context& context_;
  backup_parts parts_;
  bool has_removed_interrupted_ = false;
};

} // namespace jindou::app
