#include "storage/backup/base/running_backup.hpp"

#include "storage/backup/base/copy_manifest.hpp"
#include "storage/plain_file.hpp"

#include <climits>

#include <array>
#include <cerrno>
#include <string_view>
#include <unistd.h>

namespace jindou::storage {

namespace {

std::string running_backup_path(const std::string& data_dir) {
  return data_dir + "/running-backup";
}

void create_durably(const std::string& path, std::string_view text,
                    const std::string& folder) {
  ::unlink(path.c_str());
  if (auto file = plain_file::open(path, plain_file::mode::create);
      file && file->write(as_bytes(text)) && file->sync())
    static_cast<void>(sync_folder(folder));
}

std::string read_running_backup(const std::string& data_dir) {
  auto file
    = plain_file::open(running_backup_path(data_dir), plain_file::mode::read);
  if (!file)
    return {};
  std::array<std::byte, PATH_MAX> bytes{};
  const auto size = file->read(bytes);
  return size ? std::string{as_text(byte_span{bytes}.first(*size))} : "";
}

} // namespace

void note_running_backup(const std::string& data_dir, const std::string& dir) {
  create_durably(running_backup_path(data_dir), dir, data_dir);
  create_durably(copy_mark_path(dir), "", dir);
}

void forget_running_backup(const std::string& data_dir,
                           const std::string& dir) {
  ::unlink(copy_mark_path(dir).c_str());
  ::unlink(running_backup_path(data_dir).c_str());
}

std::string remove_interrupted_backup(const std::string& data_dir) {
  auto dir = read_running_backup(data_dir);
  // Without the mark, the operator has used the path for something else, or its
  // disk is not mounted. The next start looks again.
  if (dir.empty() || ::access(copy_mark_path(dir).c_str(), F_OK) != 0)
    return {};
  const auto is_unfinished
    = ::access(copy_manifest_path(dir).c_str(), F_OK) != 0 && errno == ENOENT;
  if (is_unfinished)
    drop_copy(dir);
  forget_running_backup(data_dir, dir);
  if (!is_unfinished)
    dir.clear();
  return dir;
}

} // namespace jindou::storage
