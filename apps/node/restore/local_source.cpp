#include "apps/node/restore/local_source.hpp"

#include "storage/backup_log/history_reader.hpp"
#include "storage/copies/file_list.hpp"
#include "storage/offline/offline_store.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/start_rows.hpp"

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <tuple>
#include <utility>

namespace jindou::app {

namespace {

using storage::fault;

bool path_is_there(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

std::string name_of_folder(const std::string& dir) {
  return std::filesystem::path{dir}.filename();
}

/// A manual backup can be of any store, and has no log.
bool is_good_scheduled_name(const std::string& name) {
  return name.starts_with("node-") && name.ends_with('Z');
}

/// Other errors, such as a lack of rights, must not hide a newer backup.
bool is_damaged_backup(const storage::error& x) {
  return x.what == fault::corrupt || x.what == fault::io
         || x.what == fault::not_found || x.what == fault::foreign;
}

/// A manifest that cannot be examined does not count as absent.
bool is_finished_good_backup(const std::string& dir) {
  std::error_code why;
  return is_good_scheduled_name(name_of_folder(dir))
         && (std::filesystem::exists(storage::copy_manifest_path(dir), why)
             || why);
}

} // namespace

bool is_one_backup(const std::string& path) {
  return path_is_there(storage::copy_manifest_path(path))
         || path_is_there(storage::copy_store_path(path));
}

local_source::local_source(std::string path) : path_(std::move(path)) {
  // nop
}

storage::result<local_source::base>
local_source::read_base(const std::string& dir) {
  const auto manifest = storage::read_manifest(dir);
  if (!manifest)
    return manifest.error();
  auto db = storage::open_unchanged(dir);
  if (!db)
    return db.error();
  storage::start_report found;
  if (auto done = storage::read_identity(*db, found); !done)
    return done.error();
  const auto parent = std::filesystem::path{dir}.parent_path();
  return base{dir, *manifest, found.data_uuid, found.node_id,
              manifest->log.history.empty()
                ? ""
                : storage::backup_log::log_folder(parent, found.node_id)};
}

storage::result<std::vector<local_source::base>> local_source::find_bases() {
  namespace fs = std::filesystem;
  std::error_code code;
  const auto whole = fs::canonical(path_, code);
  if (code == std::errc::no_such_file_or_directory)
    return storage::error{fault::not_found, 0, 0, path_ + " is not there"};
  if (!code && is_one_backup(path_)) {
    auto one = read_base(whole);
    if (!one)
      return one.error();
    return std::vector{*std::move(one)};
  }
  std::vector<base> res;
  for (fs::directory_iterator i{path_, code}; !code && i != end(i);
       i.increment(code)) {
    const auto dir = i->path().string();
    if (!is_finished_good_backup(dir))
      continue;
    if (auto one = read_base(dir))
      res.push_back(*std::move(one));
    else if (is_damaged_backup(one.error()))
      note_damage(dir + ": " + one.error().context);
    else
      return one.error();
  }
  if (code)
    return storage::system_error(code.value(), "read " + path_);
  return res;
}

storage::result<std::vector<restorable_span>> local_source::spans() {
  auto all = find_bases();
  if (!all)
    return all.error();
  if (all->empty())
    return storage::error{fault::corrupt, 0, 0,
                          path_
                            + " holds no whole backup: it has no backup.txt, "
                              "and no good scheduled backup"};
  std::ranges::sort(*all, {}, [](const base& x) {
    return std::tie(x.manifest.log.history, x.manifest.log.segment,
                    x.manifest.made);
  });
  bases_.clear();
  std::vector<restorable_span> res;
  for (std::span rest{*all}; !rest.empty();) {
    auto next = take_span(rest);
    if (!next)
      return next.error();
    res.push_back(*std::move(next));
  }
  return res;
}

/// Takes the first base of `rest`, and those that its log reaches.
storage::result<restorable_span>
local_source::take_span(std::span<base>& rest) {
  auto& first = rest.front();
  const auto& start = first.manifest.log;
  if (start.history.empty())
    return add_span(name_of_folder(first.dir),
                    std::exchange(rest, rest.subspan(1)).first(1));
  storage::backup_log::history_reader log{{first.log_dir, start.history},
                                          start.segment};
  auto next = log.next();
  while (next && *next)
    next = log.next();
  if (!next && !is_damaged_backup(next.error()))
    return next.error();
  if (!next)
    note_damage(next.error().context);
  const auto is_broken = !next || log.ends_at_gap();
  const auto is_reached = [&](const base& x) {
    return x.manifest.log.history == start.history
           && x.manifest.log.segment <= log.segment()
           && (!is_broken || x.manifest.made <= log.complete_ms());
  };
  if (!is_reached(first))
    first.log_dir.clear();
  const auto end = std::find_if_not(rest.begin() + 1, rest.end(), is_reached);
  const std::span reached{rest.begin(), end};
  rest = rest.subspan(reached.size());
  // The newest part of a broken history keeps its id.
  const auto is_last
    = rest.empty() || rest.front().manifest.log.history != start.history;
  auto res
    = add_span(is_last ? start.history : name_of_folder(first.dir), reached);
  res.end_ms = std::max(res.end_ms, log.complete_ms());
  res.ends_at_gap = is_broken || !is_last;
  return res;
}

/// Returns the span that the bases have without a log.
restorable_span local_source::add_span(std::string name,
                                       std::span<const base> bases) {
  auto& kept = bases_[name] = {bases.begin(), bases.end()};
  std::ranges::sort(kept, {}, [](const base& x) { return x.manifest.made; });
  restorable_span res{.history = std::move(name),
                      .data_uuid = kept.front().data_uuid,
                      .node = kept.front().node,
                      .bases_ms = {},
                      .end_ms = kept.back().manifest.made,
                      .ends_at_gap = true};
  for (const auto& x : kept)
    res.bases_ms.push_back(x.manifest.made);
  return res;
}

storage::result<fetched_history>
local_source::fetch(const restorable_span& span, std::uint64_t until_ms,
                    const std::string&, const storage::progress_fun& progress) {
  auto is_cancelled = false;
  const auto go_on = [&](std::uint64_t done, std::uint64_t total) {
    is_cancelled = !progress(done, total);
    return !is_cancelled;
  };
  for (const auto& x : std::views::reverse(bases_[span.history])) {
    if (x.manifest.made > until_ms)
      continue;
    const auto copy = storage::verify_copy(x.dir, go_on);
    const auto sound
      = copy ? storage::verify_file_list(x.dir, copy->files) : copy.error();
    if (sound)
      return fetched_history{x.dir, x.log_dir};
    if (is_cancelled || !is_damaged_backup(sound.error()))
      return sound.error();
    note_damage(sound.error().context);
  }
  return storage::error{fault::corrupt, 0, 0,
                        "each backup of this history up to that moment is "
                        "corrupt. --list-backups shows the other moments"};
}

void local_source::note_damage(const std::string& text) {
  if (std::ranges::find(damage_, text) == damage_.end())
    damage_.push_back(text);
}

} // namespace jindou::app
