#include "storage/chat/search/search_index.hpp"

#include "messages/chat/search/text_folder.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/log.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

namespace jindou::storage {

namespace {

/// The steps of each kind that a round takes in one group. That is about 2,000
/// messages, or 80 ms for which a search may have to wait.
constexpr int index_steps_per_group = 8;

/// A search does not wait for the messages of more log entries than this.
constexpr std::uint64_t awaited_lag_max = 100'000;

/// Units: ms.
constexpr std::int64_t index_commit_interval = 5'000;
constexpr std::int64_t index_erase_interval = 1'000;
constexpr std::int64_t index_idle_interval = 10'000;
constexpr std::int64_t index_retry_interval = 10'000;

/// It is also true if the clock was set back.
bool has_elapsed(std::int64_t since, std::int64_t interval, std::int64_t now) {
  return now - since >= interval || now < since;
}

std::string index_identity(const index_options& x) {
  auto res = std::to_string(index_format) + ' '
             + std::string{search::unicode_version()} + ' ' + x.store_id
             + (x.rules.expire_on ? " expire" : " keep");
  for (const auto& key : x.rules.keys)
    res += ',' + key;
  return res;
}

std::uint64_t index_file_bytes(const std::string& path) {
  std::error_code missing;
  auto res = std::filesystem::file_size(path, missing);
  return missing ? 0 : res;
}

} // namespace

bool remove_search_index(const std::string& data_dir) {
  std::error_code why;
  for (const auto* name : {"-wal", "-journal", "-shm", ""})
    if (!why)
      std::filesystem::remove(data_dir + "/search.db" + name, why);
  if (why)
    log().warn("[search-not-deleted] cannot delete the search index in {}: {}",
               data_dir, why.message());
  return !why;
}

search_index::search_index(index_options options, index_source& source,
                           store_health& health, metrics& counters)
    : options_(std::move(options)),
      source_(source),
      health_(health),
      counters_(counters),
      path_(options_.data_dir + "/search.db") {
  health_.search_erased_to_ms = 0;
}

// -- the file -----------------------------------------------------------------

bool search_index::open() {
  if (!retries_at_once_
      && !has_elapsed(failed_, index_retry_interval, options_.now()))
    return false;
  // SQLite would apply the WAL of a deleted file to the new one.
  if (index_file_bytes(path_) == 0)
    remove_search_index(options_.data_dir);
  auto file = index_file::open(path_, index_identity(options_));
  if (!file) {
    recover(file.error());
    return false;
  }
  file_ = *std::move(file);
  ++files_opened_;
  updater_.emplace(*file_, source_, options_.rules);
  return true;
}

/// Closes the file, and deletes it unless the error can pass. Only an error
/// that repeats within a short time delays the next attempt.
void search_index::recover(const error& why) {
  if (passes(why.what))
    log().warn("[search-unavailable] cannot write the search index ({}). "
               "Searches fail until the node has opened it again",
               to_string(why.what));
  else
    log().warn("[search-rebuilding] the node deletes the search index and "
               "builds it again ({}): {}",
               to_string(why.what), why.context);
  auto keep = passes(why.what);
  round_.reset();
  updater_.reset();
  file_.reset();
  auto now = options_.now();
  if (!keep && remove_search_index(options_.data_dir))
    health_.search_erased_to_ms = now;
  retries_at_once_ = has_elapsed(failed_, 2 * index_retry_interval, now);
  failed_ = now;
  status_.complete = false;
}

bool search_index::is_usable() {
  if (file_ && file_->failure())
    recover(error{*file_->failure()});
  // The first attempt may only have deleted a bad file.
  return file_ || open() || open();
}

bool search_index::is_paused() const {
  auto free = health_.free_bytes.load(); // 0 until it is measured
  // After retention, the store takes messages into its free pages. The index
  // follows it, but leaves a quarter of the limit on the disk itself.
  const auto enough = free + health_.reusable_bytes >= options_.free_bytes_min
                      && free >= options_.free_bytes_min / 4;
  return health_.no_space || (free != 0 && !enough);
}

void search_index::save() {
  if (file_)
    file_->commit();
}

// -- background work ----------------------------------------------------------

index_task<bool> search_index::read_ends() {
  auto found = co_await source_.ends();
  if (!found)
    co_return false;
  ends_ = *std::move(found);
  ends_read_ = options_.now();
  co_return true;
}

/// An idle node asks the applier only rarely.
index_task<bool> search_index::begin_round() {
  auto now = options_.now();
  auto idle = status_.complete
              && !has_elapsed(ends_read_, index_idle_interval, now)
              && std::ranges::all_of(ends_, [this](const log_cursor& x) {
                   return health_.applied[x.group] <= x.applied;
                 });
  auto has_ends = idle;
  if (!idle)
    has_ends = co_await read_ends();
  if (has_ends)
    round_ = round{now};
  co_return has_ends;
}

/// Returns false if the group cannot be followed now.
index_task<bool> search_index::visit(const log_cursor& end) {
  if (!co_await updater_->attach(end)) {
    // The rows of a corrupt replica are dropped, so nothing in them can wait.
    round_->has_changes = round_->has_changes && end.applied == 0;
    co_return false;
  }
  auto good = true;
  for (int i = 0;
       good && i < index_steps_per_group && !updater_->has_changes_to(end); ++i)
    good = co_await updater_->follow_changes(end);
  auto adds = [&] { return !is_paused() && updater_->lag(end) > 0; };
  for (int i = 0; good && i < index_steps_per_group && adds(); ++i)
    good = co_await updater_->follow_messages(end.group);
  auto has_changes = updater_->has_changes_to(end);
  round_->has_changes = round_->has_changes && has_changes;
  round_->more = round_->more || (good && (!has_changes || adds()));
  round_->lag += updater_->lag(end);
  co_return true;
}

bool search_index::end_round() {
  auto done = *std::exchange(round_, std::nullopt);
  auto now = options_.now();
  auto purged = updater_->purge(
    std::min(options_.expiry_time(), options_.confirmed_time()));
  if (file_->has_removed() && has_elapsed(erased_, index_erase_interval, now)) {
    file_->erase_removed();
    erased_ = committed_ = now;
  } else if (has_elapsed(committed_, index_commit_interval, now)) {
    file_->commit();
    committed_ = now;
  }
  auto bytes = index_file_bytes(path_);
  if (bytes == 0)
    file_->check(error{fault::gone, 0, 0, "its file is missing"});
  if (file_->failure())
    return true;
  if (done.has_changes && purged && !file_->has_removed())
    health_.search_erased_to_ms = done.began;
  counters_.add(counter::search_indexed, updater_->take_written());
  status_ = {true, done.has_changes && done.has_all_groups && done.lag == 0,
             is_paused(), done.lag, bytes + index_file_bytes(path_ + "-wal")};
  return done.more || !purged;
}

index_task<bool> search_index::step() {
  if (!is_usable())
    co_return false;
  if (!round_)
    if (!co_await begin_round())
      co_return false;
  if (round_->next == ends_.size())
    co_return end_round();
  const auto& end = ends_[round_->next++];
  if (!co_await visit(end))
    round_->has_all_groups = false;
  co_return true;
}

// -- searches -----------------------------------------------------------------

/// Returns false if the group cannot be followed now.
index_task<bool>
search_index::catch_up_changes(const log_cursor& end,
                               const std::function<bool()>& late) {
  if (!co_await updater_->attach(end))
    co_return false;
  auto good = true;
  while (good && !updater_->has_changes_to(end) && !late())
    good = co_await updater_->follow_changes(end);
  co_return true;
}

/// Returns false if the index still lacks something in a group of the query.
index_task<bool> search_index::catch_up(const text_query& query,
                                        const std::function<bool()>& late) {
  std::set<group_id> groups;
  for (const auto& x : query.channels)
    groups.insert(source_.group_of(x.channel));
  std::vector<log_cursor> wanted;
  std::uint64_t lag = 0;
  for (const auto& end : ends_) {
    if (!groups.contains(end.group))
      continue;
    if (!co_await catch_up_changes(end, late))
      continue;
    lag += updater_->lag(end);
    wanted.push_back(end);
  }
  auto complete = wanted.size() == groups.size();
  for (const auto& end : wanted) {
    auto good = lag <= awaited_lag_max && !is_paused();
    while (good && updater_->lag(end) > 0 && !late())
      good = co_await updater_->follow_messages(end.group);
    complete
      = complete && updater_->lag(end) == 0 && updater_->has_changes_to(end);
  }
  co_return complete;
}

index_read<text_hits> search_index::search(const text_query& query,
                                           const search_deadlines& until,
                                           search_progress& progress) {
  // The second attempt uses a new file, if the first has found corruption.
  for (int attempt = 0; attempt < 2 && is_usable(); ++attempt) {
    if (progress.file != files_opened_) {
      if (!co_await read_ends())
        break;
      const auto complete = co_await catch_up(query, until.catch_up);
      progress = {files_opened_, complete, {}};
    }
    auto res = scan_index(*file_, query, options_.expiry_time(), progress.scan,
                          until.scan);
    if (file_->failure())
      continue;
    if (!res)
      co_return errc::unknown;
    res->incomplete = !progress.complete;
    co_return *std::move(res);
  }
  co_return errc::unavailable;
}

} // namespace jindou::storage
