#pragma once

#include "storage/backup/offsite/errors.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage::offsite {

/// Where the folder of an off-site copy is.
struct folder_place {
  /// The root of its file system.
  std::string mount_point;
  std::uint64_t inode = 0;
  bool is_on_disk_of_store = false;
  bool has_copy = false;
};

/// True if the copy was at `before`, and `now` is what a missing mount leaves
/// of that place. Another disk at the same mount point is not. Pure.
bool is_mount_missing(const folder_place& before, const folder_place& now);

/// Fails if the disk of `folder` is not mounted. A file in `data_dir` says
/// where the copy was, so this also works after a restart. It blocks.
result<folder_place> check_mount(const std::string& folder,
                                 const std::string& data_dir);

} // namespace jindou::storage::offsite
