#include "apps/node/backup/backup_job.hpp"

#include "apps/node/start/store_fault.hpp"
#include "messages/actors.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/time.hpp"
#include "storage/backup/base/running_backup.hpp"
#include "storage/backup/base/secret_copies.hpp"
#include "storage/plain_file.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::chrono::milliseconds copy_sync_interval{100};

} // namespace

backup_job::backup_job(backup_parts parts, std::string dir, bool is_scheduled)
    : parts_(std::move(parts)),
      is_scheduled_(is_scheduled),
      target_free_min_(is_scheduled ? parts_.config->backup.free_bytes_min : 0),
      state_{backup_state::step::copying, std::move(dir), 0, 0, {}, {}} {
  spdlog::info("[backup-started] starting a backup into {}", state_.dir);
  parts_.status->publish(state_, is_scheduled_);
}

backup_job::~backup_job() {
  if (state_.is_under_way())
    fail("the backup was interrupted");
}

void backup_job::note_behind() {
  spdlog::warn("[backup-behind] {}", backup_behind_words);
  state_.behind = true;
  parts_.status->publish(state_, is_scheduled_);
}

bool backup_job::prepare() {
  auto done = storage::make_copy_folder(state_.dir);
  if (done)
    done = check_space();
  if (!done)
    fail(words_of(done.error()));
  else if (is_scheduled_ && may_replace_backups())
    parts_.space->expect_backup();
  return static_cast<bool>(done);
}

/// No good backup is deleted for one that will be suspect.
bool backup_job::may_replace_backups() const {
  return share_file_system(state_.dir, parts_.config->node.data_dir)
         && !storage::backup_series::is_marked_suspect(state_.dir)
         && !state_.behind && parts_.damage().empty();
}

void backup_job::make_space(std::uint64_t free_wanted) const {
  if (may_replace_backups())
    parts_.space->make_space(free_wanted, space_need::backup);
}

/// Better said before than found out after many minutes.
storage::result<void> backup_job::check_space() const {
  namespace fs = std::filesystem;
  const auto& dir = state_.dir;
  const auto& config = parts_.config;
  std::error_code code;
  auto size = fs::file_size(config->node.data_dir + "/store.db", code);
  if (code)
    return {};
  auto kept = share_file_system(dir, config->node.data_dir)
                ? config->storage.free_bytes_min
                : 0;
  const auto wanted = size + std::max(kept, target_free_min_) + 1;
  make_space(wanted);
  auto there = fs::space(dir, code).available;
  if (code || there >= wanted)
    return {};
  auto text = dir + " has room for " + std::to_string(there >> 20)
              + " MiB, the store has " + std::to_string(size >> 20) + " MiB";
  if (target_free_min_ > kept)
    text += ", and " + std::to_string(target_free_min_ >> 20)
            + " MiB stay free (backup.free-bytes-min)";
  else if (kept != 0)
    text += ", and on its own disk " + std::to_string(kept >> 20)
            + " MiB stay free (storage.free-bytes-min)";
  return storage::error{storage::fault::full, 0, 0, text};
}

void backup_job::run(std::stop_token stop) {
  stop_ = std::move(stop);
  const auto& data_dir = parts_.config->node.data_dir;
  storage::note_running_backup(data_dir, state_.dir);
  try {
    const auto done = make();
    if (!done)
      storage::drop_copy(state_.dir);
    storage::forget_running_backup(data_dir, state_.dir);
    if (done)
      return succeed();
    fail(words_of(done.error()));
  } catch (...) {
    storage::drop_copy(state_.dir);
    throw;
  }
}

storage::result<void> backup_job::make() {
  const auto& dir = state_.dir;
  TRY(files, copy_with_files());
  TRY(storage::save_secrets(parts_.config->node.data_dir, parts_.secrets, dir));
  TRY(sealed, storage::seal_copy(
                dir, machine_clock_ms(),
                [this](std::uint64_t done, std::uint64_t total) {
                  return show_and_go_on(backup_state::step::checking, done,
                                        total);
                },
                files, log_));
  spdlog::info("[backup-done] backup of {} bytes and {} files in {}",
               sealed.bytes, files.count, dir);
  return {};
}

/// The store comes first, and the sweeper waits from before it. So each file
/// that the copied store needs is still there when the files are copied.
storage::result<storage::listed_files> backup_job::copy_with_files() {
  const file_backups::sweeper_pause pause{*parts_.files};
  TRY(copy());
  const auto store_bytes = state_.total;
  TRY(saved, parts_.files->save(
               state_.dir, target_free_min_,
               [this](std::uint64_t free_wanted) { make_space(free_wanted); },
               [&](std::uint64_t done, std::uint64_t total) {
                 return show_and_go_on(backup_state::step::copying,
                                       store_bytes + done, store_bytes + total);
               }));
  state_.files = saved.listed.count;
  state_.missing = saved.listed.missing;
  if (saved.lack) {
    state_.partial = words_of(*saved.lack);
    spdlog::error("[backup-partial] the backup in {} has the store, but lacks "
                  "files: {}. Keep the last complete backup.",
                  state_.dir, state_.partial);
  }
  return saved.listed;
}

storage::result<void> backup_job::copy() {
  auto order = std::make_shared<storage::copy_order>();
  order->path = storage::copy_store_path(state_.dir);
  if (!parts_.copies->put(order))
    return storage::error{storage::fault::locked, 0, 0,
                          "another copy waits already"};
  caf::anon_send(caf::actor_cast<log_writer_actor>(parts_.writer),
                 atom::flush::value);
  return sync_until_copied(*order);
}

/// Brings to the disk what the log writer has copied so far, because all of it
/// at the end would delay its commits. Also after a stop, it returns only when
/// the log writer has closed the file.
storage::result<void>
backup_job::sync_until_copied(storage::copy_order& order) {
  auto done = order.done.get_future();
  storage::result<void> synced;
  while (done.wait_for(copy_sync_interval) != std::future_status::ready) {
    const auto total = order.bytes_total.load();
    if (!show_and_go_on(backup_state::step::copying, total - order.bytes_left,
                        total))
      order.given_up = true;
    if (auto file = storage::plain_file::open(order.path,
                                              storage::plain_file::mode::read))
      if (auto now = file->sync(); !now) { // it is told of only once
        synced = now;
        order.given_up = true;
      }
  }
  auto copied = done.get();
  return synced ? copied : synced;
}

bool backup_job::show_and_go_on(backup_state::step at, std::uint64_t done,
                                std::uint64_t total) {
  state_.at = at;
  state_.done = done;
  state_.total = total;
  parts_.status->publish(state_, is_scheduled_);
  return !stop_.stop_requested();
}

/// The job itself marks a suspect backup, because it outlives a failed service.
void backup_job::succeed() {
  state_.damage = parts_.damage();
  if (!state_.damage.empty())
    spdlog::error(
      "[backup-damaged] backup in {} contains corrupt data from the "
      "store: {}. Keep your older backups.",
      state_.dir, state_.damage);
  state_.at = backup_state::step::done;
  if (is_scheduled_ && !state_.good())
    if (auto done = storage::backup_series::mark_suspect(state_.dir); !done)
      spdlog::error("[backup-not-marked] cannot add the suffix .doubtful to "
                    "a suspect backup, so it looks like a good one: {}",
                    words_of(done.error()));
  if (!is_scheduled_ && state_.good() && state_.partial.empty())
    parts_.status->last_good_manual = machine_clock_ms();
  parts_.status->publish(state_, is_scheduled_);
}

void backup_job::fail(std::string why) {
  spdlog::error("[backup-failed] backup failed: {}", why);
  state_.at = backup_state::step::failed;
  state_.why = std::move(why);
  parts_.status->publish(state_, is_scheduled_);
}

} // namespace jindou::app
