#pragma once

#include "storage/error.hpp"

#include <string>
#include <sys/types.h>
#include <vector>

namespace jindou::storage {

/// Notices when the files of a store that is open are no longer what their
/// names stand for: removed, replaced, or on a disk that went away. What is
/// written to them then is written to nobody.
class file_watch {
public:
  /// Notes which files a store and its write-ahead log are.
  /// Errors: `fault::gone`.
  result<void> add(const std::string& store);

  /// Looks whether they are still there.
  /// Errors: `fault::gone`, with the name of the first that is not.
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
