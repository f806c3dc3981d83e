#pragma once

#include "configs/src/input/environment.hpp"

#include <cstdint>
#include <string>

namespace jindou::app {

/// Decides when `backup.command` runs. It runs once for each good backup, and
/// again after a failure. A backup is named by the time at which it began.
/// Nothing is stored, so the newest backup is due again after a restart.
/// Units: all times are seconds since 1970.
class command_plan {
public:
  /// True if the command must run for the newest good backup, `begun`.
  bool due(std::int64_t begun, std::int64_t now) const;

  /// Records that the command for `begun` has ended. `failure` is empty after a
  /// success.
  void ended(std::int64_t begun, std::int64_t now, std::string failure);

  /// Returns why the last run failed, or "" if it did not.
  const std::string& failure() const {
    return failure_;
  }

private:
  std::int64_t begun_ = 0;
  std::int64_t ended_ = 0;
  std::int64_t retry_s_ = 0;
  std::string failure_;
};

/// Returns the environment of the command for the backup in `dir`. It lacks
/// the node's options, which can be secrets, and its link to systemd.
configs::environment backup_variables(configs::environment of_node,
                                      const std::string& dir);

} // namespace jindou::app
