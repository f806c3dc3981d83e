#pragma once

#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/offsite/plan/spans.hpp"
#include "storage/backup/restore/sources/backup_source.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace jindou::storage {

/// True if `path` is the folder of one backup, also of an incomplete one.
bool is_one_backup(const std::string& path);

/// The scheduled backups in a `backup.dir` with their log, without the suspect
/// ones. For the folder of one backup, only that backup with the log beside it.
///
/// `spans` reads the whole log, so a corrupt segment ends a span. `fetch`
/// verifies a base, and takes the one before it if it is corrupt.
class local_source final : public backup_source {
public:
  explicit local_source(std::string path);

  /// What a backup says of itself.
  struct base {
    std::string dir;
    copy_manifest manifest;
    std::string data_uuid;
    node_id node = 0;
    /// Of its last state checkpoints.
    std::uint64_t position = 0;
    /// Empty if no log continues it.
    std::string log_dir;
  };

  /// It reads no log, and verifies nothing.
  result<std::vector<base>> find_bases();

  result<std::vector<restorable_span>> spans() override;
  result<std::vector<restorable_span>> ends() override;
  result<std::vector<restorable_span>> remains() override;

  result<fetched_history> fetch(const restorable_span& span,
                                std::uint64_t until_ms,
                                const std::string& work_dir,
                                const progress_fun& progress) override;

  std::vector<std::string> damage() const override {
    return damage_;
  }

private:
  struct segment;
  /// The segments of one history, by their numbers.
  using segment_map = std::map<std::uint64_t, segment>;

  result<segment_map> read_log(const base& first);
  result<segment> read_segment(const backup_log::history_folder& in,
                               std::uint64_t number);
  static bool is_broken_before(const base& x, const segment_map& log);
  static offsite::stored_object object_of(base& x, const segment_map& log);
  static void add_parts(const base& first, const segment_map& log,
                        offsite::object_list& to);
  void add_facts(std::vector<base> bases, const segment_map& log,
                 restorable_span& to);
  void note_damage(const std::string& text);

  std::string path_;
  /// The bases of each span, the oldest first.
  std::map<std::string, std::vector<base>> bases_;
  std::vector<std::string> damage_;
};

} // namespace jindou::storage
