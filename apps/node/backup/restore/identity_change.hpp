#pragma once

#include "configs/src/options.hpp"
#include "storage/backup/base/copy_identity.hpp"
#include "storage/backup/log/history/history_facts.hpp"

#include <chrono>
#include <string>

namespace jindou::app {

/// The steps around the new identity that a restore or `--keep-store` gives.
class identity_change {
public:
  explicit identity_change(const configs::options& chosen);

  storage::restore_target target() const;

  /// Leaves the descent for the histories of the new store.
  void finish(const std::string& data_uuid,
              storage::backup_log::history_descent descent) const;

private:
  const configs::options& chosen_;
  std::chrono::system_clock::time_point begun_
    = std::chrono::system_clock::now();
  std::chrono::steady_clock::time_point steady_begun_
    = std::chrono::steady_clock::now();
};

} // namespace jindou::app
