#pragma once

#include <string>

namespace jindou::actors::inspection {

/// An in-memory copy of a file that can be opened by its own path. The path
/// stays valid while this object exists, even if the original file is changed
/// or deleted.
class kept_file {
public:
  kept_file() = default;

  /// Copies the file `from`. If the file cannot be read, the copy is empty.
  explicit kept_file(const std::string& from);

  kept_file(kept_file&& x) noexcept;
  kept_file& operator=(kept_file&& x) noexcept;
  ~kept_file();

  std::string path() const;

private:
  int fd_ = -1;
};

} // namespace jindou::actors::inspection
