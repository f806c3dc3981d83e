#include "storage/backup/base/backup_series.hpp"

#include "messages/basics/try.hpp"
#include "messages/system/time.hpp"
#include "storage/backup/base/folders/file_list.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/start_rows.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace jindou::storage {

namespace {

constexpr auto series_time_format = "%Y-%m-%dT%H%M%SZ";
constexpr std::string_view suspect_suffix = ".doubtful";

result<store_lineage> lineage_of_copy(const std::string& dir) {
  TRY(db,
      connection::open(
        {.path = copy_store_path(dir), .read_only = true, .immutable = true}));
  start_report found;
  TRY(read_identity(db, found));
  // The oldest store formats have no table for the list.
  static_cast<void>(read_member_list(db, found));
  return lineage_of(found);
}

/// A file that cannot be examined does not count as absent.
bool is_absent(const std::string& path) {
  std::error_code code;
  return !std::filesystem::exists(path, code) && !code;
}

std::string stamp_of_file(const std::string& path) {
  struct stat x{};
  if (::stat(path.c_str(), &x) != 0)
    return "error " + std::to_string(errno) + ';';
  return std::to_string(x.st_ino) + ' ' + std::to_string(x.st_size) + ' '
         + std::to_string(x.st_ctim.tv_sec) + ' '
         + std::to_string(x.st_ctim.tv_nsec) + ';';
}

std::string damage_text(const error& x) {
  if (x.os_errno == 0)
    return x.context;
  return x.context + ": " + std::generic_category().message(x.os_errno);
}

} // namespace

std::string stamp_of_backup(const std::string& path) {
  return stamp_of_file(copy_manifest_path(path))
         + stamp_of_file(copy_store_path(path))
         + stamp_of_file(copy_file_list_path(path));
}

result<void> remove_backup(const std::string& path) {
  drop_copy(path);
  if (::rmdir(path.c_str()) != 0)
    return system_error(errno, "remove " + path);
  return {};
}

int backup_series::entry::rank() const {
  return std::max(suspect ? 1 : 0, damage.empty() ? 0 : 2);
}

bool backup_series::entry::is_good() const {
  return whole && made_by == owner::own && !suspect && damage.empty();
}

bool backup_series::entry::is_complete() const {
  return is_good() && !files.is_partial;
}

bool backup_series::entry::is_unverified() const {
  return whole && made_by != owner::foreign && verified == 0;
}

bool backup_series::entry::is_interrupted_before(const entry& newest) const {
  return is_earlier_store
         || (!log.history.empty() && log.history != newest.log.history);
}

std::string_view backup_series::entry::state() const {
  if (!whole)
    return "unfinished";
  if (!damage.empty())
    return "corrupt";
  if (made_by != owner::own)
    return "foreign";
  if (suspect)
    return "suspect";
  if (verified == 0)
    return "unverified";
  return files.is_partial ? "partial" : "good";
}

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
    const auto suspect = name.ends_with(suspect_suffix);
    name.resize(name.size() - (suspect ? suspect_suffix.size() : 0));
    const auto begun = utc_seconds_in(name, prefix_ + series_time_format);
    if (!begun || i->is_symlink(code))
      continue;
    res.push_back({.path = i->path(),
                   .begun = *begun,
                   .suspect = suspect,
                   .whole = !is_absent(copy_manifest_path(i->path())),
                   .stamp = stamp_of_backup(i->path()),
                   .is_ahead = *begun > now});
    if (struct stat x{}; ::stat(copy_store_path(i->path()).c_str(), &x) == 0)
      res.back().bytes = static_cast<std::uint64_t>(x.st_size);
  }
  std::ranges::sort(res, std::greater{}, [](const entry& x) {
    return std::pair{!x.is_ahead, x.begun};
  });
  return res;
}

/// Finds out which store has made a complete backup. A backup of this store
/// stays one, because corruption can change the name of the store in it.
void backup_series::inspect(entry& x) const {
  if (auto manifest = read_manifest(x.path)) {
    x.files = manifest->files;
    x.log = manifest->log;
  }
  auto lineage = lineage_of_copy(x.path);
  if (!lineage)
    x.damage = damage_text(lineage.error());
  else if (x.made_by != owner::own)
    x.made_by = store_.owns(*lineage, x.begun) ? owner::own : owner::foreign;
  x.is_earlier_store = lineage && lineage->data_uuid != store_.data_uuid;
  if (is_absent(copy_store_path(x.path)))
    x.made_by = owner::own; // It holds no data that a removal could lose.
}

namespace {

template <class Entry>
Entry first_or_default(const std::vector<Entry>& all,
                       bool (Entry::*is_wanted)() const) {
  const auto found = std::ranges::find_if(all, is_wanted);
  return found == all.end() ? Entry{} : *found;
}

/// Returns how many times `keep` newer backups must exist before `x` goes.
std::size_t keep_factor(const auto& x, const auto& newest,
                        std::int64_t usual_since) {
  const auto has_usual_time = x.is_good() && !x.is_ahead
                              && x.begun > usual_since
                              && x.is_interrupted_before(newest);
  return has_usual_time ? 2 : 1;
}

/// Returns the good backups of an earlier scan that no longer exist.
std::vector<backup_series::loss> vanished_backups(const auto& entries) {
  std::vector<backup_series::loss> res;
  for (const auto& x : entries)
    if (x.is_good() && !x.is_ahead && is_absent(copy_manifest_path(x.path)))
      res.push_back({x.path, x.begun, {}});
  return res;
}

} // namespace

std::vector<backup_series::loss> backup_series::scan(std::int64_t now) {
  auto before = std::exchange(known_, newest_first(now));
  auto res = vanished_backups(before);
  auto has_new_ahead = false;
  for (auto& x : known_) {
    auto found = std::ranges::find(before, x.path, &entry::path);
    auto old = found == before.end() ? entry{} : *found;
    has_new_ahead = has_new_ahead || (x.is_ahead && !old.is_ahead);
    x.follows_ahead = old.follows_ahead;
    if (old.stamp == x.stamp) {
      old.is_ahead = x.is_ahead;
      old.verified = std::min(old.verified, now); // The clock can go back.
      x = old;
    } else if (x.whole) {
      x.made_by = old.made_by;
      inspect(x);
      if (!x.damage.empty() && old.damage.empty())
        res.push_back({x.path, x.begun, x.damage});
    }
  }
  for (auto& x : known_)
    x.follows_ahead = x.follows_ahead && !has_new_ahead;
  return res;
}

void backup_series::join_cluster(const std::string& origin) {
  if (origin.empty() || std::exchange(store_.cluster_origin, origin) == origin)
    return;
  for (auto& x : known_)
    if (x.made_by == owner::foreign)
      inspect(x);
}

void backup_series::expect(std::string path, std::int64_t begun) {
  known_.insert(known_.begin(),
                {std::move(path), begun, false, true, owner::own});
  known_.front().follows_ahead = true;
}

void backup_series::forget(const std::string& path) {
  std::erase_if(known_, [&path](const entry& x) { return x.path == path; });
}

bool backup_series::knows(const std::string& path) const {
  return std::ranges::count(known_, path, &entry::path) != 0;
}

void backup_series::expire(std::int64_t time) {
  for (auto& x : known_)
    if (x.verified < time)
      x.verified = 0;
}

bool backup_series::has_unverified() const {
  return std::ranges::any_of(known_, &entry::is_unverified);
}

std::optional<backup_series::loss>
backup_series::verify_next(std::int64_t now, const progress_fun& go_on) {
  auto x = std::ranges::find_if(known_, &entry::is_unverified);
  if (x == known_.end())
    return std::nullopt;
  auto cancelled = false;
  auto sound = verify_copy(x->path, [&](auto done, auto total) {
    cancelled = !go_on(done, total);
    return !cancelled;
  });
  if (cancelled)
    return std::nullopt;
  if (sound)
    if (auto listed_sound = verify_file_list(x->path, sound->files);
        !listed_sound)
      sound = listed_sound.error();
  x->verified = now;
  x->was_verified = true;
  // The earlier error may have been temporary, so a backup can recover.
  auto was_sound = std::exchange(x->damage, {}).empty();
  if (sound) {
    x->made_by = owner::unknown;
    inspect(*x);
  } else {
    x->damage = damage_text(sound.error());
  }
  if (!was_sound || x->damage.empty())
    return std::nullopt;
  return loss{x->path, x->begun, x->damage};
}

backup_series::summary backup_series::look() const {
  summary res;
  for (const auto& x : known_) {
    if (!x.whole || x.is_ahead)
      continue;
    if (!x.damage.empty()) {
      res.corrupt.push_back(x.path);
    } else if (x.made_by == owner::own) {
      if (res.newest.empty()) {
        res.newest = x.path;
        res.files = x.files;
      }
      res.whole = std::max(res.whole, x.begun);
      if (x.suspect)
        continue;
      res.good = std::max(res.good, x.begun);
      ++res.good_count;
    } else if (!x.suspect && res.good == 0 && res.foreign.empty()) {
      res.foreign = x.path;
    }
  }
  return res;
}

std::vector<backup_series::listed> backup_series::list() const {
  std::vector<listed> res;
  res.reserve(known_.size());
  for (const auto& x : known_)
    if (!x.is_ahead)
      res.push_back(
        {x.path, x.begun, x.state(), x.bytes, x.log, x.is_earlier_store});
  return res;
}

std::vector<log_start> backup_series::log_starts() const {
  std::vector<log_start> res;
  for (const auto& x : known_)
    if (x.whole)
      res.push_back(x.log);
  return res;
}

bool backup_series::has_base_for(const std::string& history) const {
  return std::ranges::any_of(known_, [&history](const entry& x) {
    return x.whole && !x.is_ahead && x.made_by == owner::own && x.damage.empty()
           && !x.is_earlier_store
           && (history.empty() || x.log.history == history);
  });
}

std::vector<backup_facts> backup_series::facts() const {
  std::vector<backup_facts> res;
  for (const auto& x : known_)
    if (x.whole)
      res.push_back({.path = x.path,
                     .stamp = x.stamp,
                     .files = x.files,
                     .is_own = x.made_by == owner::own,
                     .is_suspect = x.suspect,
                     .is_corrupt = !x.damage.empty(),
                     .is_verified = x.was_verified,
                     .is_ahead = x.is_ahead,
                     .follows_ahead = x.follows_ahead});
  return res;
}

bool backup_series::is_marked_suspect(std::string_view path) {
  return path.ends_with(suspect_suffix);
}

result<void> backup_series::mark_suspect(const std::string& path) {
  if (is_marked_suspect(path))
    return {};
  auto marked = path + std::string{suspect_suffix};
  if (std::rename(path.c_str(), marked.c_str()) != 0)
    return system_error(errno, "rename " + path);
  return sync_folder(std::filesystem::path{path}.parent_path());
}

result<void> backup_series::prune(std::size_t keep, std::int64_t usual_since) {
  result<void> res;
  // If the newest reliable backup belongs to another store, that store may be
  // writing an unfinished backup right now. In that case, only backups that are
  // marked as suspect are removed.
  auto newcomer = !look().foreign.empty();
  auto verified = !has_unverified();
  const auto newest = first_or_default(known_, &entry::is_good);
  auto is_protected = [&](const entry& x) {
    const auto is_unconfirmed = x.is_ahead && !newest.follows_ahead;
    return (newcomer && !x.suspect)
           || (x.whole
               && (x.made_by != owner::own || !verified || is_unconfirmed));
  };
  // The numbers of newer backups that stay: the good ones, those that are good
  // or suspect, and all including the corrupt ones.
  std::array<std::size_t, 3> newer{};
  auto has_complete = false;
  auto stays = [&](const entry& x) {
    auto is_last_complete
      = x.is_complete() && !std::exchange(has_complete, true);
    const auto count = newer[x.rank()] / keep_factor(x, newest, usual_since);
    if (!x.whole || (count >= keep && !is_last_complete))
      return false;
    std::for_each(newer.begin() + x.rank(), newer.end(), [](auto& n) { ++n; });
    return true;
  };
  for (auto& x : std::exchange(known_, {}))
    if (is_protected(x) || stays(x))
      known_.push_back(std::move(x));
    else if (auto done = remove_backup(x.path); !done)
      res = done;
  return res;
}

} // namespace jindou::storage
