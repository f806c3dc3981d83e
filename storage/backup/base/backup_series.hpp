#pragma once

#include "storage/backup/base/copy_identity.hpp"
#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/base/spare_backups.hpp"
#include "storage/error.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// Returns a text that changes when the store, the list of files or the
/// manifest of a backup is written, replaced or removed.
std::string stamp_of_backup(const std::string& path);

result<void> remove_backup(const std::string& path);

/// Manages the scheduled backups of one node in one directory. It recognizes
/// them by their names, such as `node-1-2026-12-25T030000Z`. It never touches
/// other files in the directory, or complete backups that another store has
/// made under the same node id. A backup is *good* if it is complete, not
/// marked as suspect and not known to be corrupt.
/// Shape: the node is not making a backup during `scan` and `prune`.
/// Units: times are seconds since 1970.
class backup_series {
public:
  backup_series(std::string dir, node_id node, store_lineage store);

  /// Returns the path for a backup that starts at `now`. If the backup is
  /// `suspect` (it may be incomplete or corrupt), the path ends in `.doubtful`.
  std::string path_at(std::int64_t now, bool suspect) const;

  /// A backup that can no longer be restored.
  struct loss {
    std::string path;
    std::int64_t begun = 0;
    /// What is corrupt or unreadable. Empty if the backup is gone.
    std::string damage;
  };

  /// Reads the directory, and inspects the backups that are new or changed.
  /// Returns each loss once. Backups dated after `now` were named while the
  /// clock was wrong. They are verified, but only `facts` returns them.
  std::vector<loss> scan(std::int64_t now);

  /// Tells the series that the store belongs to the cluster with this
  /// `member_list::origin`. A new member learns that only after its start.
  void join_cluster(const std::string& origin);

  /// Records a good backup that was just made, so that the next `scan` notices
  /// if it is already gone.
  void expect(std::string path, std::int64_t begun);

  /// Records that the node has removed a backup, so that it is no loss.
  void forget(const std::string& path);

  bool knows(const std::string& path) const;

  /// Makes the verifications before `time` count no longer.
  void expire(std::int64_t time);

  /// True if the checksum of a backup still has to be verified.
  bool has_unverified() const;

  /// Verifies the checksum of the newest unverified backup. If `go_on` returns
  /// false, the backup stays unverified.
  std::optional<loss> verify_next(std::int64_t now, const progress_fun& go_on);

  /// What is known about this store's backups.
  struct summary {
    /// The start times of the newest backup that is complete and not corrupt,
    /// and of the newest good one. A time is 0 if there is no such backup.
    std::int64_t whole = 0, good = 0;
    std::size_t good_count = 0;
    /// The path of the newest good backup in the directory if another store
    /// made it. Otherwise empty.
    std::string foreign;
    /// The paths of the corrupt or unreadable backups, newest first.
    std::vector<std::string> corrupt;
    /// The path of the backup that began at `whole`, and its files.
    std::string newest;
    listed_files files;
  };

  summary look() const;

  /// One backup in the directory.
  struct listed {
    std::string path;
    std::int64_t begun = 0;
    /// One of "unfinished", "corrupt", "foreign", "suspect", "unverified",
    /// "partial" and "good". A partial one is good, but lacks files.
    std::string_view state;
    /// The size of its copy of the store, without the files.
    std::uint64_t bytes = 0;
    log_start log = {};
    /// True if it is from before a restore or the replacement of a member.
    bool is_earlier_store = false;
  };

  /// Returns where the backup log continues each complete backup, whichever
  /// store has made it.
  std::vector<log_start> log_starts() const;

  /// True if this data directory has a complete backup that is not corrupt.
  /// Unless `history` is empty, that history must continue the backup.
  bool has_base_for(const std::string& history) const;

  /// Returns the backups of the last scan, newest first.
  std::vector<listed> list() const;

  /// Returns the finished backups, in the order for `spare_backups`.
  std::vector<backup_facts> facts() const;

  /// Marks a backup as suspect by adding `.doubtful` to its name. This is for a
  /// backup that may lack messages or was made from a corrupt store. `prune`
  /// never removes a good backup in favor of a suspect one.
  static result<void> mark_suspect(const std::string& path);

  static bool is_marked_suspect(std::string_view path);

  /// Removes unfinished backups. If all backups are verified, it also removes
  /// each one for which `keep` newer ones exist that are at least as reliable.
  /// It never removes a backup that is too corrupt to name its store, or the
  /// newest good one that has all files. A restore and a gap cause additional
  /// backups, so up to `keep` good ones from before these stay too, if they
  /// began after `usual_since`. A backup from the future counts as the oldest,
  /// once this process has made a good one after it.
  result<void> prune(std::size_t keep, std::int64_t usual_since = INT64_MAX);

private:
  enum class owner : std::uint8_t { own, foreign, unknown };

  struct entry {
    std::string path;
    std::int64_t begun = 0;
    bool suspect = false, whole = false;
    owner made_by = owner::unknown;
    std::string stamp = {};
    std::string damage = {};
    /// When the checksum was last verified, or 0.
    std::int64_t verified = 0;
    std::uint64_t bytes = 0;
    listed_files files = {};
    log_start log = {};
    bool is_earlier_store = false;
    /// Unlike `verified`, it does not expire.
    bool was_verified = false;
    /// See `backup_facts`.
    bool is_ahead = false, follows_ahead = false;

    /// Returns 0 for a good backup, 1 for a suspect and 2 for a corrupt one.
    int rank() const;
    bool is_good() const;
    bool is_complete() const;
    bool is_unverified() const;
    bool is_interrupted_before(const entry& newest) const;
    std::string_view state() const;
  };

  std::vector<entry> newest_first(std::int64_t now) const;
  void inspect(entry& x) const;

  std::string dir_;
  std::string prefix_;
  store_lineage store_;
  /// The result of the last scan, newest first. Those that are ahead come last.
  std::vector<entry> known_;
};

} // namespace jindou::storage
