#include "apps/node/backup/file_backups.hpp"

#include "apps/node/backup/backup_plan.hpp"
#include "apps/node/backup/backup_state.hpp"
#include "apps/node/start/store_fault.hpp"
#include "messages/system/time.hpp"
#include "storage/backup/base/folders/file_check.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <sys/stat.h>
#include <utility>

namespace jindou::app {

namespace {

std::optional<dev_t> device_of_path(const std::string& path) {
  std::error_code ignored;
  for (auto x = std::filesystem::absolute(path, ignored);;
       x = x.parent_path()) {
    if (struct stat found{}; ::stat(x.c_str(), &found) == 0)
      return found.st_dev;
    if (!x.has_relative_path())
      return std::nullopt;
  }
}

void log_missing_files(const storage::missing_files& x, const std::string& from,
                       const std::string& backup) {
  if (x.saved != 0)
    spdlog::error("[files-missing] {} files in {} are missing or damaged. The "
                  "backup in {} takes them from earlier backups. Check the "
                  "disk, and run jindou-node --restore-files.",
                  x.saved, from, backup);
  if (x.has_new_loss(machine_clock_ms()))
    spdlog::error("[files-lost] {} files in {} are missing or damaged, and no "
                  "backup has them. jindou-node --check-files lists them.",
                  x.lost, from);
}

/// Counts the results of a check. A failing disk must not flood the log.
struct file_check_results {
  std::uint64_t repaired = 0;
  std::uint64_t corrupt = 0;
  std::string first_repaired;
  std::string first_corrupt;

  void add(const std::string& problem, const storage::result<void>& repair) {
    if (repair && repaired++ == 0)
      first_repaired = problem;
    if (!repair && corrupt++ == 0)
      first_corrupt = problem + ", and " + words_of(repair.error());
  }

  void log() const {
    if (repaired != 0)
      spdlog::warn("[backup-files-repaired] the node has copied {} corrupt "
                   "files of a backup again. The first: {}. Check the disk of "
                   "backup.dir.",
                   repaired, first_repaired);
    if (corrupt != 0)
      spdlog::error("[backup-files-corrupt] the node cannot repair {} corrupt "
                    "files of a backup. The first: {}. Check the disk of "
                    "backup.dir.",
                    corrupt, first_corrupt);
  }
};

} // namespace

bool share_file_system(const std::string& one, const std::string& other) {
  const auto device = device_of_path(one);
  return device && device == device_of_path(other);
}

file_backups::file_backups(shared_options config,
                           std::shared_ptr<file_status> status,
                           std::shared_ptr<const upload_notes> uploads)
    : config_(std::move(config)),
      status_(std::move(status)),
      uploads_(std::move(uploads)) {
  // nop
}

std::string file_backups::folder() const {
  if (file_store_of(config_->files) != file_store::disk)
    return {};
  return files_folder_of(*config_);
}

storage::result<storage::saved_files>
file_backups::save(const std::string& dir, std::uint64_t free_min,
                   const std::function<void(std::uint64_t)>& make_space,
                   const storage::progress_fun& progress) {
  const auto from = folder();
  if (from.empty()) {
    save_awaited_uploads(dir);
    return storage::saved_files{};
  }
  // Messages stop at the minimum, and uploads at twice the minimum. So the
  // copies of accepted uploads fit, and they stop no message.
  if (share_file_system(dir, config_->node.data_dir))
    free_min = std::max(free_min, config_->storage.free_bytes_min / 2 * 3);
  const auto now_ms = machine_clock_ms();
  const auto parent = dir + "/..";
  const auto series = config_->backup.dir;
  const auto uploaded = status_->uploaded_bytes.load();
  storage::stored_holds holds{dir, window_of(*config_), config_->node.data_dir};
  auto res = storage::back_up_files(
    {from, dir, holds, storage::backups_in({series, parent}, dir, now_ms),
     now_ms, free_min, make_space},
    progress);
  if (res) {
    save_awaited_uploads(dir);
    missing_ = std::make_shared<storage::missing_files>(res->listed.missing);
    publish_missing(res->listed.missing);
    log_missing_files(res->listed.missing, from, dir);
  }
  if (std::error_code ignored;
      res && std::filesystem::equivalent(parent, series, ignored))
    measured_ = std::make_shared<const unsaved_files::measured>(
      unsaved_files::measured{res->unsaved_bytes, uploaded});
  return res;
}

/// The backup is worth having without them.
void file_backups::save_awaited_uploads(const std::string& dir) const {
  const auto done = storage::copy_awaited_uploads(
    storage::awaited_uploads_path(config_->node.data_dir),
    storage::copy_awaited_uploads_path(dir));
  if (!done)
    warn_of_unnoted_uploads(done.error());
}

void file_backups::publish(const storage::backup_series::summary& found,
                           std::uint64_t store_bytes) const {
  const auto from = folder();
  const auto series = config_->backup.dir;
  const auto announced = status_->bytes.load();
  unsaved_files files{status_->uploaded_bytes,
                      announced
                        - std::min(announced, uploads_->awaited_bytes()),
                      found.files.bytes};
  if (const auto last = measured_.load())
    files.last = *last;
  const auto applies = !from.empty() && !series.empty();
  status_->next_backup_bytes = applies ? store_bytes + files.bytes() : 0;
  status_->backups_share_disk = applies && share_file_system(from, series);
  if (const auto last = missing_.load())
    publish_missing(*last);
  else if (!from.empty())
    publish_missing(found.files.missing);
}

void file_backups::publish_missing(const storage::missing_files& x) const {
  status_->missing_files = x.saved;
  status_->lost_files = x.lost;
  status_->has_new_loss = x.has_new_loss(machine_clock_ms());
}

bool file_backups::is_check_due(const storage::backup_series::summary& found,
                                std::int64_t now) const {
  return found.files.count != 0 && checked_day_ != now / backup_times::day_s
         && file_store_of(config_->files) == file_store::disk;
}

void file_backups::check(const storage::backup_series::summary& found,
                         std::int64_t now, const std::function<bool()>& go_on) {
  const auto day = checked_day_ = now / backup_times::day_s;
  const auto from = folder();
  file_check_results results;
  // The verification of the backup reports a corrupt list.
  static_cast<void>(storage::verify_files(
    found.newest, found.files, storage::file_part::of_day(found.files, day),
    [&](const storage::listed_file& x, const std::string& problem) {
      // An operator can delete the backup during the check.
      if (storage::read_manifest(found.newest))
        results.add(problem, storage::repair_file(found.newest, from, x));
    },
    go_on));
  results.log();
  if (results.corrupt != 0)
    corrupt_backup_ = found.newest;
}

std::string
file_backups::fault(const storage::backup_series::summary& found) const {
  if (found.files.is_partial)
    return found.newest + " lacks files. The log says why at [backup-partial]";
  if (!corrupt_backup_.empty() && storage::read_manifest(corrupt_backup_))
    return corrupt_backup_ + " has corrupt files";
  return {};
}

} // namespace jindou::app
