#pragma once

#include "storage/error.hpp"

#include <chrono>
#include <string>
#include <sys/types.h>
#include <vector>

namespace jindou::storage {

/// Detects that the files of an open store were removed or replaced, or that
/// their disk was unmounted. Writes to such files can still succeed, but the
/// data would be missing at the next start.
class file_watch {
public:
  /// Records the device and inode numbers of the file `store` and its
  /// write-ahead log.
  /// Errors: `fault::gone` if a file is missing.
  result<void> add(const std::string& store);

  /// Checks that each path still refers to the file that `add` recorded.
  /// Errors: `fault::gone`, with the path of the first missing or replaced
  /// file.
  result<void> look() const;

  /// Calls `look`, but after `burst` calls in quick succession only once per
  /// `interval`. Each look costs two system calls.
  result<void> look_if_due(std::chrono::steady_clock::time_point now);

  static constexpr int burst = 16;
  static constexpr std::chrono::milliseconds interval{20};

private:
  struct watched {
    std::string path;
    dev_t device = 0;
    ino_t number = 0;
  };

  std::vector<watched> files_;
  /// Each look moves this time by one interval.
  std::chrono::steady_clock::time_point spent_until_;
};

} // namespace jindou::storage
