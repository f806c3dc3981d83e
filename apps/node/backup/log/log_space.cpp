#include "apps/node/backup/log/log_space.hpp"

#include "apps/node/backup/file_backups.hpp"
#include "storage/backup/log/log_folder.hpp"

#include <algorithm>
#include <filesystem>
#include <string>

namespace jindou::app {

namespace {

/// The deletion of a smaller log would help the messages only for a moment.
constexpr std::uint64_t yielded_log_bytes_min = 16 << 20;

bool has_backups_beside_store(const option_values& x) {
  return share_file_system(x.backup.dir, x.node.data_dir);
}

storage::result<void> check_free_space(const std::string& dir,
                                       std::uint64_t wanted) {
  std::error_code unknown; // The write then names the cause.
  const auto free = std::filesystem::space(dir, unknown).available;
  if (unknown || free >= wanted)
    return {};
  return storage::error{storage::fault::full, 0, 0,
                        dir + " has only " + std::to_string(free >> 20)
                          + " MiB free (backup.free-bytes-min)"};
}

} // namespace

storage::result<void> log_space::check_for_entries() const {
  if (has_backups_beside_store(*config))
    return {};
  return check_free_space(config->backup.dir, config->backup.free_bytes_min);
}

storage::result<void> log_space::check_for_copy(std::uint64_t bytes) const {
  const auto for_messages
    = has_backups_beside_store(*config) ? config->storage.free_bytes_min : 0;
  return check_free_space(
    config->backup.dir,
    bytes + std::max(for_messages, config->backup.free_bytes_min));
}

bool log_space::must_yield_to_messages() const {
  namespace backup_log = storage::backup_log;
  if (!health->no_space || health->spare_backup_bytes != 0
      || !has_backups_beside_store(*config))
    return false;
  // The files are links, whose deletion frees nothing.
  std::uint64_t bytes = 0;
  for (const auto& x : backup_log::histories_in(
         backup_log::log_folder(config->backup.dir, config->node.id)))
    bytes += x.segment_bytes();
  return bytes >= yielded_log_bytes_min;
}

} // namespace jindou::app
