#pragma once

#include "storage/backup/offsite/format/user_files.hpp"
#include "storage/backup/offsite/upload/log_uploader.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage::offsite {

/// Uploads the files that the log names, each once.
class file_uploader {
public:
  file_uploader(archive to, std::string data_uuid,
                backup_log::history_folder history)
      : archive_(std::move(to)),
        data_uuid_(std::move(data_uuid)),
        history_(std::move(history)) {
    // nop
  }

  /// Saves the time of a listing. A file may then be uploaded a second time.
  void skip_listing() {
    known_.emplace();
  }

  /// Blocks. It looks in `folders` for a file whose segment is gone.
  result<void> upload(const std::vector<arrived_file>& some,
                      std::vector<std::string> folders);

  /// How many files the last `upload` has finished.
  std::size_t done() const {
    return done_;
  }

private:
  archive archive_;
  std::string data_uuid_;
  backup_log::history_folder history_;
  /// The uploaded files. They are listed before the first upload.
  std::optional<file_ids> known_;
  std::size_t done_ = 0;
};

} // namespace jindou::storage::offsite
