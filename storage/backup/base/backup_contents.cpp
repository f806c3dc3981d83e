#include "storage/backup/base/backup_contents.hpp"

#include "storage/backup/base/folders/file_list.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <ranges>
#include <sys/stat.h>
#include <unordered_map>

namespace jindou::storage {

namespace {

std::string path_in_backup(const backup_facts& x, const std::string& key) {
  return copy_files_path(x.path) + '/' + key;
}

bool are_same_file(const std::string& one, const std::string& other) {
  std::error_code ignored;
  return std::filesystem::equivalent(one, other, ignored);
}

/// Pretends to delete files on one file system.
class link_counter {
public:
  /// Returns the bytes that become free.
  std::uint64_t drop(const std::string& path) {
    constexpr std::uint64_t stat_block_bytes = 512;
    struct stat x{};
    if (::lstat(path.c_str(), &x) != 0 || ++dropped_[x.st_ino] < x.st_nlink)
      return 0;
    dropped_.erase(x.st_ino);
    return static_cast<std::uint64_t>(x.st_blocks) * stat_block_bytes;
  }

private:
  std::unordered_map<ino_t, nlink_t> dropped_;
};

/// Most files are links to those of the newest backup. The two lists show them,
/// so one file is enough to find out whether the disk has links at all.
std::uint64_t drop_backup_files(const backup_facts& x,
                                const backup_facts& newest,
                                link_counter& links) {
  std::uint64_t res = 0;
  std::optional<bool> has_links;
  file_list_reader kept{newest.path};
  file_list_reader list{x.path};
  while (const auto file = list.next()) {
    const auto is_shared = kept.find(file->key) == file->sum;
    if (is_shared && !has_links)
      has_links = are_same_file(path_in_backup(x, file->key),
                                path_in_backup(newest, file->key));
    if (!is_shared || has_links == false)
      res += links.drop(path_in_backup(x, file->key));
  }
  return res;
}

bool has_content_of(const std::string& path, const listed_file& x) {
  if (const auto size = size_of_file(path); !size || *size != x.sum.bytes)
    return false;
  const auto sum = read_summed(path, {});
  return sum && *sum == x.sum;
}

} // namespace

void measure_backups(std::span<backup_facts> all) {
  const auto newest = std::ranges::find_if(all, &backup_facts::is_own);
  link_counter links;
  for (auto& x : std::views::reverse(all)) {
    x.freed_bytes = 0;
    if (!x.is_own)
      continue;
    x.freed_bytes = links.drop(copy_store_path(x.path))
                    + links.drop(copy_file_list_path(x.path));
    if (&x != &*newest)
      x.freed_bytes += drop_backup_files(x, *newest, links);
  }
}

std::string find_last_copy(const backup_facts& x,
                           std::span<const backup_facts> all,
                           const std::string& files_dir, live_holds& holds) {
  file_list_reader list{x.path};
  while (const auto file = list.next()) {
    const auto path = path_in_backup(x, file->key);
    // A hard link has the same bytes, so it need not be read.
    const auto has_copy = [&](const backup_facts& in) {
      const auto other = path_in_backup(in, file->key);
      return in.is_own && !in.is_corrupt && in.path != x.path
             && (are_same_file(path, other) || has_content_of(other, *file));
    };
    if (std::ranges::any_of(all, has_copy) || !size_of_file(path))
      continue;
    if (const auto held = holds.find(file->key); held && !*held)
      continue;
    if (files_dir.empty()
        || !has_content_of(files_dir + '/' + file->key, *file))
      return file->key;
  }
  return {};
}

} // namespace jindou::storage
