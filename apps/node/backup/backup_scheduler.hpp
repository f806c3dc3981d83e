#pragma once

#include "actors/services/supervision/service.hpp"
#include "actors/services/supervision/service_handle.hpp"
#include "apps/node/backup/backup_command.hpp"
#include "apps/node/backup/backup_plan.hpp"
#include "apps/node/backup/backup_runner.hpp"
#include "apps/node/backup/log/log_pruner.hpp"
#include "storage/backup/base/backup_series.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace jindou::app {

/// What the schedule must know about the node.
struct schedule_parts {
  storage::store_lineage store;
  /// A backup starts only while it returns true. A cluster member that is not
  /// serving may lag, so its backup could lack messages.
  std::function<bool()> serves;
  /// Returns the origin of the current member list, or "" if there is none.
  std::function<std::string()> cluster_origin;
  /// False while the wall clock may be wrong.
  std::function<bool()> trusts_clock = [] { return true; };
};

/// The service of the backups. It makes those that the `[backup]` options
/// configure, verifies them, removes old ones, starts `backup.command`, and
/// measures the size of the store. All disk work is done in blocking jobs, so a
/// slow `backup.dir` never delays the request for a manual backup.
class backup_scheduler final : public actors::service {
public:
  backup_scheduler(actors::service_context& context, backup_parts parts,
                   schedule_parts schedule);

  actors::waiting<void> prepare() override;
  actors::waiting<void> run() override;

  /// Begins a backup into an absolute path. Returns why it cannot, or "".
  std::string begin_manual_backup(const std::string& dir) {
    return runner_.start(dir);
  }

private:
  struct survey;

  actors::waiting<void> count_spare_backups();
  actors::waiting<void> keep_space_for_messages() const;

  /// Returns the time until the next call.
  actors::waiting<std::chrono::milliseconds> step(std::int64_t now);
  actors::waiting<survey> look_at_disks(bool scans, std::int64_t now) const;
  actors::waiting<void> start_due_work(std::int64_t now);
  actors::waiting<void> verify_and_prune(std::int64_t now);
  actors::waiting<void> check_files(std::int64_t now) const;
  actors::waiting<void> prune(std::size_t keep) const;
  bool must_poll(bool serves, std::int64_t now) const;
  bool is_extra_backup_due(std::int64_t now) const;
  void note(const storage::backup_series::loss& x, std::int64_t now);
  void publish(const survey& disks, std::int64_t now) const;
  void begin_backup(std::int64_t now);
  void end_backup(const backup_state& x, std::int64_t now);

  actors::service_context& context_;
  shared_options config_;
  std::shared_ptr<backup_status> status_;
  std::shared_ptr<file_backups> files_;
  std::shared_ptr<backup_space> space_;
  schedule_parts schedule_;
  std::shared_ptr<log_pruner> log_;
  /// Only `run` uses it, and the one job for which `run` is waiting.
  std::shared_ptr<storage::backup_series> series_;
  backup_times times_;
  backup_runner runner_;
  backup_command command_;
  std::optional<backup_plan> plan_;
  /// True from the start of a scheduled backup until a step has taken `ended_`.
  bool under_way_ = false;
  std::optional<backup_state> ended_;
  std::int64_t begun_ = 0;
  /// The path of the newest good backup if it belongs to another store, and
  /// empty otherwise. If it is set, the running backup is marked as suspect,
  /// because this node may have started with the wrong data.
  std::string foreign_;
  /// True from the end of a backup until the old ones are removed.
  bool prune_due_ = false;
  bool has_counted_spare_ = false;
};

/// Begins a backup into `dir`. Responds with "", or with the reason why not.
inline void ask_for_backup(const actors::service_handle<backup_scheduler>& to,
                           const std::string& dir,
                           const reply_ptr<std::string>& why_not) {
  to.ask([dir, why_not](backup_scheduler& x) {
    why_not->answer(x.begin_manual_backup(dir));
  });
}

} // namespace jindou::app
