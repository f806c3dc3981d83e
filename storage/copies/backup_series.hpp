#pragma once

#include "storage/copies/copy_identity.hpp"
#include "storage/error.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {

/// Manages the scheduled backups of one node in one directory. It recognizes
/// them by their names, such as `node-1-2026-12-25T030000Z`. It never touches
/// other files in the directory, or complete backups that another store has
/// made under the same node id. A backup is *good* if it is complete and not
/// marked as suspect.
/// Units: times are seconds since 1970.
class backup_series {
public:
  backup_series(std::string dir, node_id node, store_lineage store);

  /// Returns the path for a backup that starts at `now`. If the backup is
  /// `suspect` (it may be incomplete or corrupt), the path ends in `.doubtful`.
  std::string path_at(std::int64_t now, bool suspect) const;

  /// The start times of this store's newest complete backup (`whole`) and of
  /// its newest complete backup that is not marked as suspect (`good`). A time
  /// is 0 if there is no such backup.
  struct newest {
    std::int64_t whole = 0, good = 0;
    /// The path of the newest good backup in the directory if another store
    /// made it. Otherwise empty.
    std::string foreign;
  };

  /// Finds the newest backups. Backups dated after `now` are ignored, because
  /// they were named while the clock was wrong.
  newest look(std::int64_t now) const;

  /// Marks a backup as suspect by adding `.doubtful` to its name. This is for a
  /// backup that may lack messages or was made from a corrupt store. `prune`
  /// never removes a good backup in favor of a suspect one.
  static result<void> mark_suspect(const std::string& path);

  /// Removes unfinished backups, and each backup for which `keep` newer ones
  /// exist. Backups that are marked as suspect never cause the removal of an
  /// unmarked one.
  /// Shape: this node is not making a backup during the call.
  result<void> prune(std::size_t keep, std::int64_t now) const;

private:
  struct entry {
    std::string path;
    std::int64_t begun = 0;
    bool whole = false, suspect = false, foreign = false;
  };

  std::vector<entry> newest_first(std::int64_t now) const;

  std::string dir_;
  std::string prefix_;
  store_lineage store_;
};

} // namespace jindou::storage
