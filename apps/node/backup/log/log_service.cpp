#include "apps/node/backup/log/log_service.hpp"

#include "actors/chat/files/deletion_pause.hpp"
#include "apps/node/backup/log/file_stager.hpp"
#include "apps/node/start/store_fault.hpp"
#include "messages/basics/hash.hpp"
#include "messages/system/time.hpp"
#include "storage/backup/log/log_pruning.hpp"

#include <spdlog/spdlog.h>

#include <chrono>
#include <utility>

namespace jindou::app {

namespace {

/// The inlet wakes nobody, so that a commit pays for no message.
constexpr std::chrono::milliseconds log_poll_interval{250};

/// Each write has an fsync. Until then, the store has the entries.
constexpr std::chrono::seconds log_write_interval{2};

/// Such a write adds the last digests, and notices a snapshot or a lost folder.
constexpr std::chrono::seconds idle_log_write_interval{60};

constexpr std::chrono::seconds log_retry_interval{5};

/// A barrier travels with the heartbeats, and writes nothing.
constexpr std::chrono::seconds log_barrier_interval{1};

/// So many waiting bytes are written before the interval has passed.
constexpr std::size_t urgent_log_bytes = 4 << 20;

std::string log_folder_of(const option_values& x) {
  return storage::backup_log::log_folder(x.backup.dir, x.node.id);
}

storage::result<void>
write_if_space(const log_parts& parts,
               const storage::backup_log::log_keeper::request& asked) {
  const auto yields = parts.space.must_yield_to_messages();
  auto done = parts.space.check_for_entries();
  if (done && !yields)
    return parts.keeper->write(asked);
  parts.keeper->skip();
  if (!yields)
    return done;
  spdlog::warn("[backup-log-removed] the node deletes its backup log, because "
               "the disk lacks space for messages. Until the next backup, a "
               "restore can reach only the times of the backups.");
  done = storage::backup_log::remove_log(log_folder_of(*parts.space.config));
  return done ? parts.keeper->write(asked) : done;
}

} // namespace

log_service::log_service(actors::service_context& context, log_parts parts)
    : context_(context), parts_(std::move(parts)) {
  progress_.pauses_deletions = parts_.files->copied_ms != 0;
}

actors::waiting<void> log_service::run() {
  context_.start(stage_files());
  context_.start(watch_copy());
  if (parts_.cluster_origin)
    context_.start(confirm_entries());
  while (!is_finishing_) {
    if (is_write_due()) {
      co_await write(false);
    } else if (entry_fault_.empty()) {
      const auto until_ms = complete_ms(); // It must precede the check.
      if (parts_.inlet->entries()->is_all_settled())
        progress_.complete_until_ms = until_ms;
      if (staged_.empty())
        progress_.files_until_ms = staged_until_ms_;
      publish();
    }
    co_await context_.sleep_for(log_poll_interval);
  }
}

/// Returns up to when all committed entries have reached the inlet. That none
/// has arrived proves nothing on a member, because it can be cut off.
std::uint64_t log_service::complete_ms() const {
  return parts_.cluster_origin ? absences_.confirmed_ms() : machine_clock_ms();
}

actors::waiting<void> log_service::confirm_entries() {
  while (!is_finishing_) {
    const auto asked_ms = machine_clock_ms();
    auto call = context_.call();
    const auto groups = actors::all_groups(call);
    const auto done = co_await call.catch_up(groups);
    if (done)
      absences_.confirm(asked_ms, machine_clock_ms());
    co_await context_.sleep_for(done ? log_barrier_interval
                                     : log_poll_interval);
  }
}

storage::backup_log::log_keeper::request
log_service::request_at(std::uint64_t now_ms) const {
  storage::backup_log::log_keeper::request res{.now_ms = now_ms,
                                               .files = staged_};
  if (!parts_.cluster_origin)
    return res;
  if (const auto origin = parts_.cluster_origin(); !origin.empty())
    res.cluster = hash64{}.add(origin).value();
  res.absences = absences_.absences(now_ms);
  return res;
}

bool log_service::is_write_due() const {
  const auto& inlet = *parts_.inlet;
  const auto& entries = *inlet.entries();
  const auto age = context_.now() - written_;
  if (written_ == clock::time_point{} || entries.is_awaited()
      || inlet.segments_asked != inlet.segments_begun)
    return true;
  // A node that rejects messages has no entries, but may need the log's space.
  if (!entry_fault_.empty() || parts_.space.health->no_space)
    return age >= log_retry_interval;
  if (entries.is_all_settled() && staged_.empty()
      && request_at(machine_clock_ms()).absences == written_absences_)
    return age >= idle_log_write_interval;
  return age >= log_write_interval || entries.bytes() >= urgent_log_bytes;
}

actors::waiting<void> log_service::write(bool is_last) {
  auto& inlet = *parts_.inlet;
  const auto asked = inlet.segments_asked.load();
  const auto until_ms = complete_ms();
  auto next = request_at(machine_clock_ms());
  next.ends_segment = asked != inlet.segments_begun;
  next.is_last = is_last;
  written_ = context_.now();
  const auto files = std::ssize(staged_);
  const auto files_until_ms = staged_until_ms_;
  is_writing_ = true;
  progress_.writing_since = std::chrono::steady_clock::now();
  publish();
  auto job = [parts = parts_, x = next](const std::stop_token&) {
    return write_if_space(parts, x);
  };
  const auto done = co_await context_.run_blocking(std::move(job));
  is_writing_ = false;
  progress_.writing_since.reset();
  if (const auto since = parts_.keeper->take_unsaved_since_ms();
      since && file_store_of(parts_.space.config->files) == file_store::disk)
    inlet.add_files_since(*since);
  const auto* history = parts_.keeper->history();
  progress_.history = history != nullptr ? history->folder().id() : "";
  progress_.segment = history != nullptr ? history->segment().number : 0;
  progress_.bytes = history != nullptr ? history->bytes() : 0;
  if (done) {
    progress_.complete_until_ms = until_ms;
    progress_.files_until_ms = files_until_ms;
    absences_.forget(next.absences);
    written_absences_ = std::move(next.absences);
    staged_.erase(staged_.begin(), staged_.begin() + files);
  }
  note_fault(entry_fault_, done ? "" : words_of(done.error()));
  inlet.segments_begun = asked;
}

actors::waiting<void> log_service::stage_files() {
  while (!is_finishing_) {
    const auto begun_ms = machine_clock_ms();
    const auto has_worked = co_await stage_some_files();
    if (!parts_.inlet->has_files())
      staged_until_ms_ = begun_ms;
    if (!has_worked)
      co_await context_.sleep_for(log_poll_interval);
    else if (!file_fault_.empty())
      co_await context_.sleep_for(log_retry_interval);
  }
}

/// Returns false if there was nothing to do.
actors::waiting<bool> log_service::stage_some_files() {
  if (progress_.history.empty() || !parts_.inlet->has_files())
    co_return false;
  file_stager job{parts_.inlet,
                  parts_.files,
                  parts_.space,
                  {log_folder_of(*parts_.space.config), progress_.history}};
  is_staging_ = true;
  auto done = co_await context_.run_blocking(std::move(job));
  is_staging_ = false;
  staged_.insert(staged_.end(), done.staged.begin(), done.staged.end());
  note_fault(file_fault_, std::move(done.fault));
  co_return true;
}

actors::waiting<void> log_service::watch_copy() {
  while (progress_.pauses_deletions) {
    auto call = context_.call();
    const fetch_control query{};
    if (const auto values = co_await call.read_local(query))
      progress_.pauses_deletions
        = actors::awaits_resume_of_copy(*values, parts_.files->copied_ms);
    co_await context_.sleep_for(log_write_interval);
  }
}

/// Without the last batch of a stop, the next start searches for unsaved files.
actors::waiting<void> log_service::finish() {
  is_finishing_ = true;
  while (is_writing_ || is_staging_)
    co_await context_.sleep_for(std::chrono::milliseconds{5});
  // The entries do not wait for a large file, which can outlast the stop.
  if (parts_.inlet->has_files()) {
    co_await write(false);
    co_await stage_some_files();
  }
  co_await write(!parts_.inlet->has_files());
}

void log_service::note_fault(std::string& kept, std::string fault) {
  if (kept.empty() && !fault.empty())
    spdlog::error("[backup-log-failed] cannot write the backup log: {}. The "
                  "node tries again. Check the disk of backup.dir.",
                  fault);
  kept = std::move(fault);
  const auto& any = entry_fault_.empty() ? file_fault_ : entry_fault_;
  progress_.fault = any.empty() ? "" : "cannot write the backup log: " + any;
  if (any.empty())
    context_.note_success();
  else
    context_.note_error(progress_.fault);
  publish();
}

void log_service::publish() {
  progress_.complete_until_ms
    = safe_time_.checked(progress_.complete_until_ms, machine_clock_ms());
  parts_.status->publish(progress_);
}

} // namespace jindou::app
