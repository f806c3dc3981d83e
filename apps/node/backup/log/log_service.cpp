#include "apps/node/backup/log/log_service.hpp"

#include "actors/node_api/files/deletion_pause.hpp"
#include "apps/node/backup/log/file_stager.hpp"
#include "apps/node/start/store_fault.hpp"
#include "storage/backup_log/log_pruning.hpp"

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
  while (!is_finishing_) {
    if (is_write_due()) {
      co_await write(false);
    } else if (entry_fault_.empty()) {
      const auto now_ms = backup_clock_ms(); // It must precede the check.
      if (parts_.inlet->entries()->is_all_settled())
        progress_.complete_until_ms = now_ms;
      publish();
    }
    co_await context_.sleep_for(log_poll_interval);
  }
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
  if (entries.is_all_settled() && staged_.empty())
    return age >= idle_log_write_interval;
  return age >= log_write_interval || entries.bytes() >= urgent_log_bytes;
}

actors::waiting<void> log_service::write(bool is_last) {
  auto& inlet = *parts_.inlet;
  const auto asked = inlet.segments_asked.load();
  const auto now_ms = backup_clock_ms();
  written_ = context_.now();
  const auto files = std::ssize(staged_);
  is_writing_ = true;
  auto job = [parts = parts_, x = storage::backup_log::log_keeper::request{
                                now_ms, asked != inlet.segments_begun, is_last,
                                staged_}](const std::stop_token&) {
    return write_if_space(parts, x);
  };
  const auto done = co_await context_.run_blocking(std::move(job));
  is_writing_ = false;
  if (const auto since = parts_.keeper->take_unsaved_since_ms();
      since && file_store_of(parts_.space.config->files) == file_store::disk)
    inlet.add_files_since(*since);
  const auto* history = parts_.keeper->history();
  progress_.history = history != nullptr ? history->folder().id() : "";
  progress_.segment = history != nullptr ? history->segment().number : 0;
  progress_.bytes = history != nullptr ? history->bytes() : 0;
  if (done) {
    progress_.complete_until_ms = now_ms;
    staged_.erase(staged_.begin(), staged_.begin() + files);
  }
  note_fault(entry_fault_, done ? "" : words_of(done.error()));
  inlet.segments_begun = asked;
}

actors::waiting<void> log_service::stage_files() {
  while (!is_finishing_) {
    if (!co_await stage_some_files())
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
  parts_.status->publish(progress_);
}

} // namespace jindou::app
