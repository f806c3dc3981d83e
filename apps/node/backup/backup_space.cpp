#include "apps/node/backup/backup_space.hpp"

#include "apps/node/backup/file_backups.hpp"
#include "apps/node/start/store_fault.hpp"
#include "messages/chat/files/file_status.hpp"
#include "storage/backup/base/backup_contents.hpp"
#include "storage/backup/base/folders/file_folder.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace jindou::app {

namespace {

/// Without `storage.free-bytes-min`, this is the space for the messages between
/// two measurements.
constexpr std::uint64_t free_for_messages_min = 32 << 20;

/// A backup measures the disk again after the deletions. Without a margin, the
/// messages that arrive meanwhile would make it fail. An upload already asks
/// for more than it needs at once.
constexpr std::uint64_t margin_for_messages = 4 << 20;

const char* words_of_need(space_need x) {
  switch (x) {
  case space_need::messages:
    return "messages";
  case space_need::upload:
    return "an upload";
  case space_need::backup:
    break;
  }
  return "a new backup";
}

} // namespace

void warn_unless_removed(const storage::result<void>& done) {
  if (!done)
    spdlog::warn("[backup-not-removed] cannot remove an old backup: {}",
                 words_of(done.error()));
}

backup_space::backup_space(shared_options config,
                           std::shared_ptr<storage::store_health> health)
    : config_(std::move(config)), health_(std::move(health)) {
  // nop
}

bool backup_space::is_short_for_messages() const {
  return spare_bytes() != 0
         && (health_->no_space
             || health_->free_bytes < free_wanted_by_messages(0));
}

/// The free pages of the store count, but the write-ahead log and the search
/// index need a part outside of it.
std::uint64_t
backup_space::free_wanted_by_messages(std::uint64_t reserve_owed) const {
  const auto all
    = std::max(config_->storage.free_bytes_min, free_for_messages_min)
      + reserve_owed;
  return std::max(all - std::min(all, health_->reusable_bytes.load()), all / 4);
}

void backup_space::make_space_for_messages() {
  const auto reserve = config_->storage.reserve_bytes;
  const auto size = storage::size_of_file(config_->node.data_dir + "/reserve");
  const auto owed = reserve - std::min(reserve, size ? *size : 0);
  make_space(free_wanted_by_messages(owed), space_need::messages);
}

/// After an error, it is the highest number.
std::uint64_t backup_space::free_bytes() const {
  std::error_code ignored;
  return std::filesystem::space(config_->node.data_dir, ignored).available;
}

void backup_space::update(storage::backup_series& series,
                          const std::string& read,
                          const std::function<void()>& work) {
  const std::lock_guard lock{mutex_};
  for (const auto& path : std::exchange(deleted_, {}))
    series.forget(path);
  work();
  const auto applies
    = is_on() && share_file_system(config_->backup.dir, config_->node.data_dir);
  take(applies ? series.facts() : std::vector<storage::backup_facts>{});
  for (auto& x : all_)
    x.is_read = x.path == read;
  expects_backup_ = false;
  publish();
}

/// Reads the lists of files only if the backups have changed.
void backup_space::take(std::vector<storage::backup_facts> fresh) {
  const auto before = std::exchange(all_, std::move(fresh));
  const auto is_same = [](const auto& x, const auto& y) {
    return x.path == y.path && x.stamp == y.stamp && x.is_own == y.is_own;
  };
  if (!std::ranges::equal(before, all_, is_same))
    return storage::measure_backups(all_);
  for (std::size_t i = 0; i < all_.size(); ++i) {
    all_[i].freed_bytes = before[i].freed_bytes;
    // `--restore-files` puts a missing file back.
    if (const auto& key = before[i].last_copy;
        !key.empty()
        && !storage::size_of_file(files_folder_of(*config_) + '/' + key))
      all_[i].last_copy = key;
  }
}

void backup_space::expect_backup() {
  const std::lock_guard lock{mutex_};
  expects_backup_ = true;
  publish();
}

void backup_space::make_space(std::uint64_t free_wanted, space_need need) {
  using enum storage::backup_proof;
  const auto goal
    = free_wanted + (need == space_need::backup ? margin_for_messages : 0);
  if (spare_bytes() == 0 || free_bytes() >= goal)
    return;
  const std::lock_guard lock{mutex_};
  check_stamps();
  const auto spare = storage::spare_backups(all_, verified);
  if (spare.empty())
    return publish();
  // A manual backup may have added or removed hard links.
  storage::measure_backups(all_);
  auto free = free_bytes();
  const auto helps
    = need == space_need::messages || free >= free_wanted
      || storage::spare_backup_bytes(all_, verified) >= free_wanted - free;
  // The indexes descend, so a deletion changes none of the later ones.
  for (const auto i : spare) {
    if (!helps || free >= goal)
      break;
    // Some file systems show the freed space only after seconds.
    if (const auto freed = all_[i].freed_bytes; delete_backup(i, need))
      free = std::max(free + freed, free_bytes());
  }
  publish();
}

/// An operator can delete or change the newest backup at any time.
void backup_space::check_stamps() {
  std::erase_if(all_, [](const storage::backup_facts& x) {
    return !x.is_suspect && x.stamp != storage::stamp_of_backup(x.path);
  });
}

bool backup_space::delete_backup(std::size_t index, space_need need) {
  auto& x = all_[index];
  // After a move to a bucket, the absence of a file on the disk is no loss.
  if (file_store_of(config_->files) != file_store::bucket) {
    storage::stored_holds holds{config_->node.data_dir, window_of(*config_)};
    x.last_copy
      = storage::find_last_copy(x, all_, files_folder_of(*config_), holds);
  }
  if (!x.last_copy.empty())
    return false;
  ++deletions_; // This ends a verification, which keeps the space in use.
  const auto done = storage::remove_backup(x.path);
  if (done)
    spdlog::warn("[backup-removed-early] the node has removed the old backup "
                 "{}, because its disk lacks space for {}. To keep all "
                 "backups, enlarge the disk or move backup.dir to another one.",
                 x.path, words_of_need(need));
  warn_unless_removed(done);
  deleted_.push_back(x.path);
  all_.erase(all_.begin() + static_cast<std::ptrdiff_t>(index));
  return static_cast<bool>(done);
}

void backup_space::publish() {
  using enum storage::backup_proof;
  awaits_verification_ = storage::spare_backups(all_, expected).size()
                         > storage::spare_backups(all_, verified).size();
  auto soon = all_;
  if (expects_backup_ && (all_.empty() || !all_.front().is_suspect))
    soon.insert(soon.begin(), {.is_verified = false, .follows_ahead = true});
  health_->spare_backup_bytes
    = is_on() ? storage::spare_backup_bytes(soon, expected) : 0;
}

} // namespace jindou::app
