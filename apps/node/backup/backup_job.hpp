#pragma once

#include "apps/node/backup/backup_space.hpp"
#include "apps/node/backup/backup_status.hpp"
#include "apps/node/backup/file_backups.hpp"
#include "apps/node/backup/log/log_inlet.hpp"
#include "messages/options.hpp"
#include "storage/backup/base/copy_queue.hpp"

#include <caf/actor_addr.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

/// The parts of the node that a backup uses.
struct backup_parts {
  shared_options config;
  std::shared_ptr<backup_status> status;
  std::shared_ptr<file_backups> files;
  std::shared_ptr<backup_space> space;
  /// The log writer copies the store. It takes its orders from `copies`.
  caf::actor_addr writer;
  std::shared_ptr<storage::copy_queue> copies;
  /// The secret files. A backup holds those that lie in the data directory.
  std::vector<std::string> secrets = {};
  /// Says what is known to be corrupt in the store, or returns "".
  std::function<std::string()> damage = [] { return std::string{}; };
  /// On a cluster member, it says whether the node has erased what was removed
  /// before a time in ms since 1970. It blocks.
  std::function<bool(std::int64_t)> is_erased = {};
  /// Null without a backup log.
  std::shared_ptr<log_inlet> log = nullptr;
};

/// The disk work of one backup. It publishes the state of the backup from its
/// creation on, and never leaves it under way. One thread at a time uses it.
class backup_job {
public:
  /// A scheduled backup leaves `backup.free-bytes-min` on its disk, and gets
  /// another name if it is suspect.
  backup_job(backup_parts parts, std::string dir, bool is_scheduled);
  backup_job(const backup_job&) = delete;
  ~backup_job();

  const backup_state& state() const {
    return state_;
  }

  void note_behind();

  /// Shape: the segment was the newest at some time before `run`.
  void continue_with(storage::log_start x) {
    log_ = std::move(x);
  }

  /// Creates the directory, and checks its free space. It blocks. If it returns
  /// false, the backup has failed.
  bool prepare();

  /// Makes the backup, or removes what it has written. It blocks.
  void run(std::stop_token stop);

private:
  bool may_replace_backups() const;
  void make_space(std::uint64_t free_wanted) const;
  storage::result<void> check_space() const;
  storage::result<void> make();
  storage::result<storage::listed_files> copy_with_files();
  storage::result<void> copy();
  storage::result<void> sync_until_copied(storage::copy_order& order);
  bool show_and_go_on(backup_state::step at, std::uint64_t done,
                      std::uint64_t total);
  void succeed();
  void fail(std::string why);

  backup_parts parts_;
  bool is_scheduled_;
  /// The bytes that stay free on the disk of the backup.
  std::uint64_t target_free_min_;
  backup_state state_;
  storage::log_start log_;
  std::stop_token stop_;
};

} // namespace jindou::app
