#pragma once

#include "apps/node/restore/backup_source.hpp"

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace jindou::app {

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

  storage::result<std::vector<restorable_span>> spans() override;

  storage::result<fetched_history>
  fetch(const restorable_span& span, std::uint64_t until_ms,
        const std::string& work_dir,
        const storage::progress_fun& progress) override;

  std::vector<std::string> damage() const override {
    return damage_;
  }

private:
  struct base {
    std::string dir;
    storage::copy_manifest manifest;
    std::string data_uuid;
    node_id node = 0;
    /// Empty if no log continues it.
    std::string log_dir;
  };

  static storage::result<base> read_base(const std::string& dir);
  storage::result<std::vector<base>> find_bases();
  storage::result<restorable_span> take_span(std::span<base>& rest);
  restorable_span add_span(std::string name, std::span<const base> bases);
  void note_damage(const std::string& text);

  std::string path_;
  /// The bases of each span, the oldest first.
  std::map<std::string, std::vector<base>> bases_;
  std::vector<std::string> damage_;
};

} // namespace jindou::app
