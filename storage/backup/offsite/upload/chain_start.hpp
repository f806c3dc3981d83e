#pragma once

#include "storage/backup/offsite/plan/maintenance_plan.hpp"
#include "storage/backup/offsite/upload/log_uploader.hpp"

#include <optional>
#include <vector>

namespace jindou::storage::offsite {

/// The history that the node writes.
struct local_history {
  backup_log::history_folder folder;
  /// Its backups that are fit for an upload, newest first.
  std::vector<local_base> bases;
};

struct started_chain {
  log_uploader log;
  /// True if an earlier run has begun it, so that it has a base.
  bool is_continued = false;
  /// That run may not have uploaded these files.
  std::vector<arrived_file> files = {};
};

/// Continues the chain that an earlier run has left, if it ends with what the
/// local history has. A chain that another machine has continued does not.
std::optional<started_chain> continued_chain(const archive& in,
                                             const object_list& all,
                                             const std::string& data_uuid,
                                             const local_history& local);

/// Shape: `local` has a base.
started_chain new_chain(const local_history& local);

} // namespace jindou::storage::offsite
