#include "storage/backup/log/arrived_files.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/plain_file.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <set>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace jindou::storage::backup_log {

namespace {

std::string staging_folder(const history_folder& in) {
  return in.path() + "/arriving";
}

/// Returns nothing if the source cannot be read.
result<std::optional<file_sum>> durable_copy(const std::string& from,
                                             const std::string& to,
                                             const chunk_fun& each) {
  TRY(copied, copy_summed(from, to, each));
  if (copied.unreadable)
    return std::optional<file_sum>{};
  TRY(file, plain_file::open(to, plain_file::mode::read));
  TRY(file.sync());
  return std::optional{copied.sum};
}

result<std::optional<file_sum>>
link_or_copy_file(const std::string& from, const std::string& to,
                  const std::function<result<void>(std::uint64_t)>& may_copy,
                  const chunk_fun& each) {
  const auto size = size_of_file(from);
  if (!size)
    return std::optional<file_sum>{};
  if (::link(from.c_str(), to.c_str()) == 0) {
    TRY(sum, read_summed(to, each));
    return result<std::optional<file_sum>>{sum};
  }
  TRY(may_copy(*size));
  return durable_copy(from, to, each);
}

} // namespace

result<std::optional<staged_file>>
stage_file(const std::string& files_dir, const std::string& key,
           const history_folder& to,
           const std::function<result<void>(std::uint64_t)>& may_copy,
           const chunk_fun& each) {
  auto name = key;
  std::ranges::replace(name, '/', '-');
  auto path = staging_folder(to) + '/' + name;
  if (::mkdir(staging_folder(to).c_str(), 0700) != 0 && errno != EEXIST)
    return system_error(errno, "make directory " + staging_folder(to));
  if (size_of_file(path)) // The search for unsaved files has found it too.
    return std::optional<staged_file>{};
  const auto sum
    = link_or_copy_file(files_dir + '/' + key, path, may_copy, each);
  if (sum && *sum)
    return std::optional<staged_file>{
      {{key, (*sum)->bytes, (*sum)->crc}, std::move(path)}};
  ::unlink(path.c_str());
  TRY(sum);
  return std::optional<staged_file>{};
}

result<std::vector<saved_file>> place_files(const std::vector<staged_file>& all,
                                            const std::string& folder) {
  std::vector<saved_file> res;
  std::set<std::filesystem::path> changed;
  for (const auto& x : all) {
    std::filesystem::path to = folder + '/' + x.file.key;
    TRY(make_folders_for(to));
    if (std::rename(x.path.c_str(), to.c_str()) != 0 && errno != ENOENT)
      return system_error(errno, "rename " + x.path);
    ::unlink(x.path.c_str()); // A rename keeps both links to the same file.
    if (!size_of_file(to))
      continue;
    res.push_back(x.file);
    // The two folders of the key, that of the segment, and the history.
    for (auto i = 0; i < 4; ++i)
      changed.insert(to = to.parent_path());
  }
  for (const auto& x : changed)
    TRY(sync_folder(x));
  return res;
}

void remove_staged_files(const history_folder& in) {
  std::error_code ignored;
  std::filesystem::remove_all(staging_folder(in), ignored);
}

result<void> each_unsaved_key(
  const std::string& files_dir, const history_folder& in,
  std::uint64_t since_ms,
  const std::function<result<void>(const std::string&)>& on_key) {
  auto newest = in.segments();
  if (newest.size() > 2)
    newest.erase(newest.begin(), newest.end() - 2);
  const auto is_unsaved = [&](const std::string& key) {
    struct stat x{};
    const auto has = [&](std::uint64_t segment) {
      return static_cast<bool>(
        size_of_file(in.files_folder(segment) + '/' + key));
    };
    return ::stat((files_dir + '/' + key).c_str(), &x) == 0
           && std::cmp_greater_equal(x.st_mtim.tv_sec, since_ms / 1'000)
           && std::ranges::none_of(newest, has);
  };
  return each_stored_key(
    files_dir,
    [&](const std::string& key) {
      return is_unsaved(key) ? on_key(key) : result<void>{};
    },
    [](const error&) {});
}

} // namespace jindou::storage::backup_log
