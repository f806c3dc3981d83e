#include "storage/copies/backup_series.hpp"

#include "storage/copies/copy_manifest.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/start_rows.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <functional>
#include <unistd.h>
#include <utility>

namespace jindou::storage {

namespace {

constexpr auto series_time_format = "%Y-%m-%dT%H%M%SZ";
constexpr std::string_view suspect_suffix = ".doubtful";

/// True if the backup in `dir` was made by an unrelated store, as decided by
/// `store_lineage::owns`.
result<bool> is_foreign_copy(const std::string& dir, std::int64_t begun,
                             const store_lineage& store) {
  auto path = copy_store_path(dir);
  if (std::error_code code; !std::filesystem::exists(path, code) && !code)
    return false;
  auto db
    = connection::open({.path = path, .read_only = true, .immutable = true});
  if (!db)
    return db.error();
  start_report found;
  if (auto done = read_identity(*db, found); !done)
    return done.error();
  return !store.owns(lineage_of(found), begun);
}

} // namespace

backup_series::backup_series(std::string dir, node_id node, store_lineage store)
    : dir_(std::move(dir)),
      prefix_("node-" + std::to_string(node) + '-'),
      store_(std::move(store)) {
  // nop
}

std::string backup_series::path_at(std::int64_t now, bool suspect) const {
  return std::filesystem::path{dir_}
         / (prefix_ + utc_text(now, series_time_format))
             .append(suspect ? suspect_suffix : "");
}

std::vector<backup_series::entry>
backup_series::newest_first(std::int64_t now) const {
  std::vector<entry> res;
  std::error_code code;
  for (std::filesystem::directory_iterator i{dir_, code}; !code && i != end(i);
       i.increment(code)) {
    auto name = i->path().filename().string();
    std::tm begun{};
    auto rest = ::strptime(name.c_str(), (prefix_ + series_time_format).c_str(),
                           &begun);
    if (rest == nullptr || (*rest != '\0' && rest != suspect_suffix)
        || ::timegm(&begun) > now || i->is_symlink(code))
      continue;
    // A backup that cannot be inspected is left out of the list, so it is
    // neither counted nor removed.
    auto whole = std::filesystem::exists(copy_manifest_path(i->path()), code);
    auto foreign = whole ? is_foreign_copy(i->path(), ::timegm(&begun), store_)
                         : result<bool>{false};
    if (!code && foreign)
      res.push_back(
        {i->path(), ::timegm(&begun), whole, *rest != '\0', *foreign});
  }
  std::ranges::sort(res, std::greater{}, &entry::begun);
  return res;
}

backup_series::newest backup_series::look(std::int64_t now) const {
  newest res;
  for (const auto& x : newest_first(now)) {
    if (x.whole && !x.foreign) {
      res.whole = std::max(res.whole, x.begun);
      res.good = std::max(res.good, x.suspect ? 0 : x.begun);
    } else if (x.foreign && !x.suspect && res.good == 0
               && res.foreign.empty()) {
      res.foreign = x.path;
    }
  }
  return res;
}

result<void> backup_series::mark_suspect(const std::string& path) {
  if (path.ends_with(suspect_suffix))
    return {};
  auto marked = path + std::string{suspect_suffix};
  if (std::rename(path.c_str(), marked.c_str()) != 0)
    return system_error(errno, "rename " + path);
  return sync_folder(std::filesystem::path{path}.parent_path());
}

result<void> backup_series::prune(std::size_t keep, std::int64_t now) const {
  result<void> res;
  std::size_t whole = 0;
  std::size_t good = 0;
  // If the newest reliable backup belongs to another store, that store may be
  // writing an unfinished backup right now. In that case, only backups that are
  // marked as suspect are removed.
  auto newcomer = !look(now).foreign.empty();
  for (const auto& x : newest_first(now)) {
    if (x.foreign || (newcomer && !x.suspect))
      continue;
    if (x.whole && (x.suspect ? whole : good) < keep) {
      ++whole;
      good += x.suspect ? 0 : 1;
      continue;
    }
    drop_copy(x.path);
    if (::rmdir(x.path.c_str()) != 0)
      res = system_error(errno, "remove " + x.path);
  }
  return res;
}

} // namespace jindou::storage
