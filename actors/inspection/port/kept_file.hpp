#pragma once

#include <string>

namespace jindou::actors::inspection {

/// What stood in a file, under a path that stays good for as long as this
/// lives, whatever becomes of the file.
class kept_file {
public:
  kept_file() = default;

  /// Of a file that cannot be read nothing is kept.
  explicit kept_file(const std::string& from);

  kept_file(kept_file&& x) noexcept;
  kept_file& operator=(kept_file&& x) noexcept;
  ~kept_file();

  std::string path() const;

private:
  int fd_ = -1;
};

} // namespace jindou::actors::inspection
