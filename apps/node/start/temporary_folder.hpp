#pragma once

#include "messages/basics/result.hpp"

#include <string>
#include <sys/types.h>

namespace jindou::app {

/// Returns a new, absolute path in `$TMPDIR` or `/tmp`.
std::string unused_temporary_path();

/// A folder that ends with this object or its process, also after a crash or
/// SIGKILL. A second process removes it.
class temporary_folder {
public:
  temporary_folder() = default;
  temporary_folder(const temporary_folder&) = delete;
  temporary_folder& operator=(const temporary_folder&) = delete;

  /// Returns when the folder is gone.
  ~temporary_folder();

  /// Shape: this process has one thread. Call it at most once.
  /// Errors: a sentence, for example if the path exists.
  result<void, std::string> create(const std::string& path);

private:
  pid_t remover_ = -1;
  /// The remover waits for the end of this pipe.
  int to_remover_ = -1;
};

} // namespace jindou::app
