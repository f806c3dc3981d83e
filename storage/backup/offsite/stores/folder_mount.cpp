#include "storage/backup/offsite/stores/folder_mount.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/offsite/format/object_names.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"

#include <cerrno>
#include <filesystem>
#include <iomanip>
#include <mutex>
#include <sstream>
#include <sys/stat.h>
#include <tuple>

namespace jindou::storage::offsite {

namespace {

constexpr std::size_t place_note_bytes_max = 16'384;

/// It compares devices, because systemd makes each writable folder a mount.
result<folder_place> place_of_folder(const std::string& folder,
                                     const std::string& data_dir) {
  std::error_code code;
  auto top = std::filesystem::canonical(folder, code);
  struct stat own{};
  if (code || ::stat(top.c_str(), &own) != 0)
    return storage::system_error(code ? code.value() : errno,
                                 "look at " + folder);
  const auto is_on_its_device = [&own](const std::filesystem::path& path) {
    struct stat x{};
    return ::stat(path.c_str(), &x) == 0 && x.st_dev == own.st_dev;
  };
  while (top.has_relative_path() && is_on_its_device(top.parent_path()))
    top = top.parent_path();
  return folder_place{top / "", own.st_ino, is_on_its_device(data_dir),
                      std::filesystem::exists(
                        std::filesystem::path{folder} / history_root, code)};
}

} // namespace

bool is_mount_missing(const folder_place& before, const folder_place& now) {
  if (before.mount_point != now.mount_point
      && before.mount_point.starts_with(now.mount_point))
    return true;
  // A link or a bind mount leaves another folder, at any mount point.
  return now.is_on_disk_of_store && !now.has_copy && now.inode != before.inode;
}

result<folder_place> check_mount(const std::string& folder,
                                 const std::string& data_dir) {
  auto res = place_of_folder(folder, data_dir);
  TRY(res);
  static std::mutex note_mutex;
  const std::lock_guard lock{note_mutex};
  const auto path = data_dir + "/offsite-folder";
  const auto saved = read_whole_file(path, place_note_bytes_max);
  std::istringstream in{saved ? *saved : ""};
  std::string noted_folder;
  folder_place before;
  in >> std::quoted(noted_folder) >> std::quoted(before.mount_point)
    >> before.inode;
  if (in && noted_folder == folder && is_mount_missing(before, *res))
    return failure(fault::io,
                   "the disk of " + folder
                     + " is not mounted. Mount it. To write the copy into the "
                       "folder as it is, delete "
                     + path);
  std::ostringstream out;
  out << std::quoted(folder) << ' ' << std::quoted(res->mount_point) << ' '
      << res->inode << '\n';
  // A full disk of the store must not stop the uploads.
  if (res->has_copy && out.view() != in.view())
    std::ignore = replace_file(path, out.view());
  return res;
}

} // namespace jindou::storage::offsite
