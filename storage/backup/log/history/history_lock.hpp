#pragma once

#include "storage/error.hpp"

#include <string>
#include <utility>

namespace jindou::storage::backup_log {

/// Shows other processes that a node is writing the history in a folder. Two
/// nodes can share `backup.dir` if one is a copy or a rehearsal.
class history_lock {
public:
  /// Errors: `fault::locked`, and those of a file.
  static result<history_lock> take(const std::string& folder);

  history_lock(history_lock&& x) noexcept : fd_(std::exchange(x.fd_, -1)) {
    // nop
  }

  history_lock& operator=(history_lock&&) = delete;
  ~history_lock();

private:
  explicit history_lock(int fd) : fd_(fd) {
    // nop
  }

  int fd_;
};

} // namespace jindou::storage::backup_log
