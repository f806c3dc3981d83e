#include "apps/node/commands/restore_files.hpp"

#include "apps/node/start/store_fault.hpp"
#include "configs/src/command_line.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/restore/file_restore.hpp"

#include <spdlog/fmt/fmt.h>

#include <cstdint>
#include <cstdio>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace jindou::app {

namespace {

int end_file_restore(int code, const std::string& why) {
  return configs::finish({code, "jindou-node: " + visible(why) + "\n"});
}

/// The node could neither read nor delete the files of another user.
bool belongs_to_another_user(const std::string& path) {
  struct stat x{};
  return ::stat(path.c_str(), &x) == 0 && x.st_uid != ::geteuid();
}

} // namespace

std::vector<storage::earlier_backup>
backups_at(const std::string& dir, const configs::options& chosen) {
  if (const auto manifest = storage::read_manifest(dir))
    return {{dir, *manifest}};
  return storage::backups_in({dir}, chosen.node.data_dir, UINT64_MAX);
}

int restore_missing_files(const configs::options& chosen) {
  if (file_store_of(chosen.files) != file_store::disk)
    return end_file_restore(
      configs::exit_config,
      "--restore-files needs files.dir and no files.bucket-url");
  const auto& data_dir = chosen.node.data_dir;
  if (belongs_to_another_user(storage::copy_store_path(data_dir)))
    return end_file_restore(configs::exit_failed,
                            "run --restore-files as the user of the node");
  auto backups = backups_at(chosen.maintenance.restore_files, chosen);
  if (backups.empty())
    return end_file_restore(configs::exit_failed,
                            chosen.maintenance.restore_files
                              + " has no backup that contains files. Only "
                                "backups that this system user owns count");
  storage::saved_copies copies{std::move(backups)};
  storage::stored_holds holds{data_dir, window_of(chosen), data_dir};
  const auto dir = files_folder_of(chosen);
  const auto done = storage::restore_held_files(copies, holds, dir);
  if (!done)
    return end_file_restore(store_fault(data_dir, done.error()).code,
                            words_of(done.error()));
  std::puts(fmt::format("added {} files to {}, and replaced {} damaged files",
                        done->added, dir, done->replaced)
              .c_str());
  if (done->corrupt == 0)
    return configs::exit_ok;
  return end_file_restore(
    configs::exit_damaged,
    std::to_string(done->corrupt)
      + " files are still missing or damaged, because no backup here has a "
        "sound copy. --check-files lists them");
}

} // namespace jindou::app
