#include "storage/backup/restore/sources/local_source.hpp"

#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_list.hpp"
#include "storage/backup/log/segment_reader.hpp"
#include "storage/backup/log/stored_entries.hpp"
#include "storage/backup/restore/sources/found_spans.hpp"
#include "storage/offline/offline_store.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/start_rows.hpp"

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

namespace jindou::storage {

namespace {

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
bool is_damaged_backup(const error& x) {
  return x.what == fault::corrupt || x.what == fault::io
         || x.what == fault::not_found || x.what == fault::foreign;
}

/// A manifest that cannot be examined does not count as absent.
bool is_finished_good_backup(const std::string& dir) {
  std::error_code why;
  return is_good_scheduled_name(name_of_folder(dir))
         && (std::filesystem::exists(copy_manifest_path(dir), why) || why);
}

result<local_source::base> read_local_base(const std::string& dir) {
  TRY(manifest, read_manifest(dir));
  TRY(db, open_unchanged(dir));
  start_report found;
  TRY(read_identity(db, found));
  local_source::base res{dir, manifest, found.data_uuid, found.node_id, 0, {}};
  if (const auto all = backup_log::read_checkpoints(db))
    for (const auto& x : *all)
      res.position += x.state.index;
  if (!manifest.log.history.empty())
    res.log_dir = backup_log::log_folder(
      std::filesystem::path{dir}.parent_path(), found.node_id);
  return res;
}

/// The names of spans have only the first digits of such an id.
std::uint64_t id_of_local_segment(std::uint64_t number) {
  return hash64{}.add(std::to_string(number)).value();
}

/// Returns the `numbers` from `first` on, and the first one of each hole.
std::set<std::uint64_t>
segments_to_read(const std::vector<std::uint64_t>& numbers,
                 std::uint64_t first) {
  std::set<std::uint64_t> res;
  for (const auto n : numbers)
    if (n >= first)
      res.insert({first, n, std::min(n + 1, numbers.back())});
  return res;
}

} // namespace

struct local_source::segment {
  backup_log::segment_header header;
  /// These describe the part that can be read.
  backup_log::group_indexes last = {};
  std::uint64_t bytes = 0;
  std::uint64_t until_ms = 0;
  std::optional<backup_log::history_tally> tally = {};
  /// True if the log does not go on, although the node has.
  bool ends_at_gap = false;
};

bool is_one_backup(const std::string& path) {
  return path_is_there(copy_manifest_path(path))
         || path_is_there(copy_store_path(path));
}

local_source::local_source(std::string path) : path_(std::move(path)) {
  // nop
}

result<std::vector<local_source::base>> local_source::find_bases() {
  namespace fs = std::filesystem;
  std::error_code code;
  const auto whole = fs::canonical(path_, code);
  if (code == std::errc::no_such_file_or_directory)
    return error{fault::not_found, 0, 0, path_ + " is not there"};
  if (!code && is_one_backup(path_)) {
    TRY(one, read_local_base(whole));
    return std::vector{std::move(one)};
  }
  std::vector<base> res;
  for (fs::directory_iterator i{path_, code}; !code && i != end(i);
       i.increment(code)) {
    const auto dir = i->path().string();
    if (!is_finished_good_backup(dir))
      continue;
    if (auto one = read_local_base(dir))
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

result<std::vector<restorable_span>> local_source::spans() {
  TRY(all, find_bases());
  if (all.empty())
    return error{fault::corrupt, 0, 0,
                 path_
                   + " holds no whole backup: it has no backup.txt, "
                     "and no good scheduled backup"};
  std::ranges::sort(all, {}, [](const base& x) {
    return std::tie(x.manifest.log.history, x.manifest.log.segment,
                    x.manifest.made);
  });
  std::map<std::string, segment_map> logs;
  std::map<std::string, const base*> by_dir;
  offsite::object_list objects;
  for (auto& x : all) {
    const auto [log, is_new] = logs.try_emplace(x.manifest.log.history);
    if (is_new && !x.log_dir.empty()) {
      TRY(read, read_log(x));
      log->second = std::move(read);
      add_parts(x, log->second, objects);
    }
    objects.push_back(object_of(x, log->second));
    by_dir[x.dir] = &x;
  }
  bases_.clear();
  return restorable_spans(offsite::spans_in(objects), [&](auto& x, auto& to) {
    std::vector<base> bases;
    bases.reserve(x.bases.size());
    for (const auto& one : x.bases)
      bases.push_back(*by_dir[one.object->name]);
    add_facts(std::move(bases), logs[to.id], to);
  });
}

void local_source::add_facts(std::vector<base> bases, const segment_map& log,
                             restorable_span& to) {
  to.position = bases.back().position;
  to.ends_at_gap = to.ends_at_gap || bases.back().log_dir.empty();
  if (to.id.empty())
    to.history = name_of_folder(bases.back().dir);
  if (to.end.bytes != 0) {
    const auto& last = log.at(to.end.segment);
    to.position = backup_log::position_of(last.last);
    to.tally = last.tally;
    to.descent = last.header.descent;
  }
  bases_[to.history] = std::move(bases);
}

/// A running node can finish a segment after its reading. So this ignores the
/// segments that begin later.
result<local_source::segment_map> local_source::read_log(const base& first) {
  const backup_log::history_folder folder{first.log_dir,
                                          first.manifest.log.history};
  const auto numbers = folder.segments();
  segment_map res;
  for (const auto n : segments_to_read(numbers, first.manifest.log.segment)) {
    auto read = read_segment(folder, n);
    if (!read && n == numbers.back() && read.error().what == fault::not_found)
      break; // The node has not finished it.
    if (!read && !is_damaged_backup(read.error()))
      return read.error();
    const auto before = res.find(n - 1);
    const auto is_gap = before != res.end() && !before->second.ends_at_gap
                        && (!read || read->header.after != before->second.last);
    if (is_gap)
      before->second.ends_at_gap = true;
    if (!read) {
      note_damage(read.error().context);
      continue;
    }
    if (is_gap)
      note_damage(folder.segment_path(n)
                  + " does not continue the segment before it");
    res.emplace(n, *std::move(read));
  }
  return res;
}

/// A corrupt frame ends the segment at a gap.
result<local_source::segment>
local_source::read_segment(const backup_log::history_folder& in,
                           std::uint64_t number) {
  const auto path = in.segment_path(number);
  TRY(frames, backup_log::segment_reader::open(path));
  segment res{frames.header(), frames.last(), frames.whole_bytes(), 0,
              frames.header().tally};
  if (res.header.history != in.id() || res.header.number != number)
    return error{fault::corrupt, 0, 0, path + " belongs to another place"};
  auto next = frames.next();
  for (; next && *next; next = frames.next()) {
    res.last = frames.last();
    res.bytes = frames.whole_bytes();
    res.until_ms = (*next)->time_ms;
    res.tally = (*next)->tally;
    res.ends_at_gap = (*next)->end == backup_log::batch_end::gap;
  }
  if (!next && !is_damaged_backup(next.error()))
    return next.error();
  if (!next) {
    note_damage(next.error().context);
    res.ends_at_gap = true;
  }
  return res;
}

/// Describes each segment as one part.
void local_source::add_parts(const base& first, const segment_map& log,
                             offsite::object_list& to) {
  std::uint64_t until_ms = 0;
  for (const auto& [number, x] : log) {
    const auto before = log.find(number - 1);
    const auto follows = before != log.end() && !before->second.ends_at_gap;
    until_ms = std::max(until_ms, x.until_ms);
    offsite::log_part part{
      .chain = offsite::id_in(x.header.history),
      .segment = number,
      .to = x.bytes,
      .segment_id = id_of_local_segment(number),
      .until_ms = until_ms,
      .flags = x.ends_at_gap ? offsite::log_part::ends_at_gap : 0};
    if (follows)
      part.after = {id_of_local_segment(number - 1), before->second.bytes};
    to.push_back({{}, {first.data_uuid}, 0, part});
  }
}

/// True if the log after `x` ends at a gap before `x` was finished.
bool local_source::is_broken_before(const base& x, const segment_map& log) {
  auto number = x.manifest.log.segment;
  if (!log.contains(number))
    return log.upper_bound(number) != log.end()
           || (log.contains(number - 1) && log.at(number - 1).ends_at_gap);
  for (; log.contains(number) && log.at(number).until_ms < x.manifest.made;
       ++number)
    if (log.at(number).ends_at_gap)
      return true;
  return false;
}

/// It also takes the log from a base that it does not continue.
offsite::stored_object local_source::object_of(base& x,
                                               const segment_map& log) {
  const auto number = x.manifest.log.segment;
  offsite::base_head res{.base = hash64{}.add(x.dir).value(),
                         .made_ms = x.manifest.made,
                         .node = x.node,
                         .history = offsite::id_in(x.manifest.log.history),
                         .segment = number};
  if (is_broken_before(x, log))
    x.log_dir.clear();
  res.chain = x.log_dir.empty() ? res.base : res.history;
  // The segment of a base need not exist yet.
  if (log.contains(number))
    res.place = {id_of_local_segment(number), 0};
  else if (log.contains(number - 1))
    res.place = {id_of_local_segment(number - 1), log.at(number - 1).bytes};
  return {x.dir, {x.data_uuid}, 0, res};
}

result<fetched_history> local_source::fetch(const restorable_span& span,
                                            std::uint64_t until_ms,
                                            const std::string&,
                                            const progress_fun& progress) {
  auto is_cancelled = false;
  const auto go_on = [&](std::uint64_t done, std::uint64_t total) {
    is_cancelled = !progress(done, total);
    return !is_cancelled;
  };
  for (const auto& x : std::views::reverse(bases_[span.history])) {
    if (x.manifest.made > until_ms)
      continue;
    const auto copy = verify_copy(x.dir, go_on);
    const auto sound
      = copy ? verify_file_list(x.dir, copy->files) : copy.error();
    if (sound)
      return fetched_history{x.dir, x.log_dir};
    if (is_cancelled || !is_damaged_backup(sound.error()))
      return sound.error();
    note_damage(sound.error().context);
  }
  return error{fault::corrupt, 0, 0,
               "each backup of this history up to that moment is "
               "corrupt. --list-backups shows the other moments"};
}

void local_source::note_damage(const std::string& text) {
  if (std::ranges::find(damage_, text) == damage_.end())
    damage_.push_back(text);
}

} // namespace jindou::storage
