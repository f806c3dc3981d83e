#include "apps/node/move/v2_files.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <sys/stat.h>
#include <vector>

namespace jindou::app {

namespace {

namespace fs = std::filesystem;

/// The folders that v2 creates in its `dataDir`.
constexpr auto v2_subfolders = std::to_array<std::string_view>(
  {"cluster", "conversationv2", "db", "diskqueue"});

/// The folder with the Pebble databases in which v2 keeps messages and users.
constexpr auto v2_shards = "db/wukongimdb";

/// Returns the absolute path without `.`, `..` and a slash at the end.
fs::path plain_path(const fs::path& x) {
  std::error_code ignored;
  return (fs::absolute(x, ignored) / "").lexically_normal().parent_path();
}

fs::path resolved_path(const fs::path& x) {
  std::error_code code;
  auto res = fs::weakly_canonical(x, code);
  return plain_path(code ? x : res);
}

/// Returns the places that can be the `dataDir` of a v2 in whose folder the
/// node's data directory lies. The root of the file system is nobody's folder.
std::vector<fs::path> v2_candidates(const configs::options& x) {
  std::vector<fs::path> res;
  for (auto at : {plain_path(x.node.data_dir), resolved_path(x.node.data_dir)})
    for (; at.has_relative_path(); at = at.parent_path())
      res.insert(res.end(), {at, at / "data"});
  if (!x.wukongim.data_dir.empty())
    res.emplace_back(x.wukongim.data_dir);
  return res;
}

bool is_v2_folder(const fs::path& own, const fs::path& data_dir) {
  if (resolved_path(own / "data") == data_dir)
    return true;
  auto first = own.lexically_relative(data_dir).begin()->native();
  return first == "."
         || std::ranges::find(v2_subfolders, first) != v2_subfolders.end();
}

/// Returns what can be listed of a folder. v2 may be running and removing
/// files.
std::vector<fs::path> entries_in(const fs::path& folder) {
  std::vector<fs::path> res;
  std::error_code code;
  for (fs::directory_iterator i{folder, code};
       !code && i != fs::directory_iterator{}; i.increment(code))
    res.push_back(i->path());
  return res;
}

std::int64_t modified_ms(const fs::path& file) {
  struct stat found{};
  if (::stat(file.c_str(), &found) != 0)
    return 0;
  return found.st_mtim.tv_sec * 1'000 + found.st_mtim.tv_nsec / 1'000'000;
}

/// Pebble writes a file `OPTIONS-n` when it opens a database, and each change
/// into a file `n.log`.
void read_v2_times(const fs::path& shard, v2_files& to) {
  for (const auto& file : entries_in(shard)) {
    auto name = file.filename().native();
    if (name.ends_with(".log"))
      to.written_ms = std::max(to.written_ms, modified_ms(file));
    if (shard.filename() == "shard000" && name.starts_with("OPTIONS-")) {
      to.started_ms = std::max(to.started_ms, modified_ms(file));
      to.last_start = std::max(to.last_start, name);
    }
  }
}

} // namespace

std::optional<v2_files> find_v2_files(const configs::options& x) {
  for (const auto& folder : v2_candidates(x)) {
    if (std::error_code code; !fs::is_directory(folder / v2_shards, code))
      continue;
    v2_files res{folder.native(), is_v2_folder(resolved_path(x.node.data_dir),
                                               resolved_path(folder))};
    for (const auto& shard : entries_in(folder / v2_shards))
      read_v2_times(shard, res);
    return res;
  }
  return std::nullopt;
}

} // namespace jindou::app
