#pragma once

#include "apps/node/backup/log/log_inlet.hpp"
#include "apps/node/backup/log/log_space.hpp"
#include "messages/chat/files/file_status.hpp"
#include "storage/backup/log/arrived_files.hpp"

#include <memory>
#include <stop_token>
#include <string>
#include <vector>

namespace jindou::app {

/// Links or copies the files that have arrived into a history. It blocks, so it
/// is a job with its own data.
struct file_stager {
  struct outcome {
    std::vector<storage::backup_log::staged_file> staged;
    /// Says why files are still waiting, or is empty.
    std::string fault;
  };

  std::shared_ptr<log_inlet> inlet;
  std::shared_ptr<file_status> status;
  log_space space;
  storage::backup_log::history_folder history;

  /// Works for about a second, or for one large file. The other files go back
  /// to the inlet.
  outcome operator()(const std::stop_token& stop) const;
};

} // namespace jindou::app
