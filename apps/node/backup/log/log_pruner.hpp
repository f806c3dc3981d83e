#pragma once

#include "apps/node/backup/backup_status.hpp"
#include "messages/options.hpp"
#include "storage/backup/base/backup_series.hpp"

#include <memory>
#include <string>

namespace jindou::app {

/// Deletes the backup log that no scheduled backup needs. It belongs to the
/// service of the backups, which knows when none is under way.
class log_pruner {
public:
  log_pruner(shared_options config,
             std::shared_ptr<const backup_status> status);

  /// True until the first write of the log has ended.
  bool is_starting() const;

  // -- these block, and one job at a time may call them -----------------------

  /// True if another running node, such as a rehearsal, writes its log under
  /// this node's id. Both nodes then delete nothing in `backup.dir`.
  bool shares_folder();

  void prune(const storage::backup_series& all);

private:
  shared_options config_;
  std::shared_ptr<const backup_status> status_;
  std::string folder_;
  bool has_warned_ = false;
};

} // namespace jindou::app
