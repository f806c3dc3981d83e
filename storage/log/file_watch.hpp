#pragma once

#include "storage/error.hpp"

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

private:
  struct watched {
    std::string path;
    dev_t device = 0;
    ino_t number = 0;
  };

  std::vector<watched> files_;
};

} // namespace jindou::storage
