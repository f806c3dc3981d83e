#include "storage/backup/base/saved_copies.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <set>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace jindou::storage {

std::vector<earlier_backup> backups_in(const std::vector<std::string>& parents,
                                       const std::string& dir,
                                       std::uint64_t now_ms) {
  struct stat target{};
  if (::stat(dir.c_str(), &target) != 0)
    return {};
  std::vector<earlier_backup> res;
  std::set<std::pair<dev_t, ino_t>> seen;
  const auto consider = [&](const std::string& path) {
    // Another user could have put anything under a key.
    struct stat x{};
    if (::lstat(path.c_str(), &x) != 0 || !S_ISDIR(x.st_mode)
        || (x.st_uid != ::geteuid() && x.st_uid != target.st_uid)
        || !seen.emplace(x.st_dev, x.st_ino).second)
      return;
    if (const auto said = read_manifest(path); said && said->files.count != 0)
      res.push_back({path, *said, x.st_dev == target.st_dev});
  };
  for (const auto& parent : parents) {
    std::error_code code;
    for (std::filesystem::directory_iterator i{parent, code};
         !code && i != end(i); i.increment(code))
      consider(i->path());
  }
  std::ranges::sort(res, std::greater{}, [now_ms](const earlier_backup& x) {
    return std::tuple{x.allows_links, x.manifest.made <= now_ms,
                      x.manifest.made};
  });
  return res;
}

saved_copies::saved_copies(std::vector<earlier_backup> all) {
  all_.reserve(all.size());
  for (auto& x : all)
    all_.push_back({std::move(x)});
}

std::optional<saved_copy> saved_copies::find(const std::string& key,
                                             std::uint64_t bytes,
                                             std::size_t first_rank) {
  for (auto rank = first_rank; rank < all_.size(); ++rank) {
    auto& in = all_[rank];
    auto path = copy_files_path(in.backup.dir) + '/' + key;
    const auto size = size_of_file(path);
    if (!size || (bytes != 0 && *size != bytes))
      continue;
    if (const auto sum = in.sum_of(key); sum && sum->bytes == *size)
      return saved_copy{std::move(path), *sum, rank, in.backup.allows_links};
  }
  return std::nullopt;
}

std::optional<file_sum> saved_copies::source::sum_of(const std::string& key) {
  if (!has_sound_list)
    has_sound_list
      = static_cast<bool>(verify_file_list(backup.dir, backup.manifest.files));
  if (!*has_sound_list)
    return std::nullopt;
  if (!list || key < passed)
    list.emplace(backup.dir);
  passed = key;
  return list->find(key);
}

} // namespace jindou::storage
