#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/backup/child_process.hpp"
#include "apps/node/backup/command_plan.hpp"
#include "messages/options.hpp"
#include "storage/backup/base/backup_series.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::app {

/// Runs `backup.command` as a blocking job. Its end wakes the service.
/// Units: all times are seconds since 1970.
class backup_command {
public:
  backup_command(actors::service_context& context, shared_options config);

  /// Starts the command if it is due for the newest good backup in `all`.
  /// Shape: the command is not running, and `all` has the newest backup first.
  void start_if_due(const std::vector<storage::backup_series::listed>& all,
                    std::int64_t now);

  bool is_running() const {
    return !read_backup_.empty();
  }

  /// Returns the path of the backup for which it runs, or "".
  const std::string& read_backup() const {
    return read_backup_;
  }

  /// Says how the last run failed, or returns "" if it did not.
  std::string fault() const;

private:
  actors::waiting<void> run(child_command command,
                            storage::backup_series::listed backup);

  actors::service_context& context_;
  shared_options config_;
  std::string output_path_;
  command_plan plan_;
  std::string read_backup_;
};

} // namespace jindou::app
