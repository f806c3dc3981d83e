#pragma once

#include "apps/node/backup/command_plan.hpp"
#include "messages/options.hpp"
#include "storage/copies/backup_series.hpp"

#include <cstdint>
#include <future>
#include <string>
#include <thread>
#include <vector>

namespace jindou::app {

/// Runs `backup.command` in a thread of its own. Only the thread of the backup
/// scheduler may call it.
/// Units: all times are seconds since 1970.
class backup_command {
public:
  explicit backup_command(shared_options config);

  /// Starts the command if it is due for the newest good backup in `all`.
  /// Shape: the command is not running, and `all` has the newest backup first.
  void start_if_due(const std::vector<storage::backup_series::listed>& all,
                    std::int64_t now);

  /// Takes the result of a command that has ended.
  void collect(std::int64_t now);

  /// True from the start of the command until `collect` has taken its result.
  bool is_running() const {
    return failure_.valid();
  }

  /// Says how the last run failed, or returns "" if it did not.
  std::string fault() const;

  /// Ends a running command, and waits for that.
  void stop() {
    thread_ = {};
  }

private:
  shared_options config_;
  std::string output_path_;
  command_plan plan_;
  storage::backup_series::listed backup_;
  std::future<std::string> failure_;
  std::jthread thread_;
};

} // namespace jindou::app
