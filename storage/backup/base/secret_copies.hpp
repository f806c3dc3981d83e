#pragma once

#include "storage/error.hpp"

#include <string>
#include <vector>

namespace jindou::storage {

/// Copies the secrets of a data directory into a backup, under the same
/// relative paths, and lists them there in `secrets.txt`. The secrets are those
/// of the files `configured` that lie in or below `data_dir`, and the files
/// directly in it whose names end in `.token`, `.secret` or `.key`.
/// Errors: disk I/O errors.
result<void> save_secrets(const std::string& data_dir,
                          const std::vector<std::string>& configured,
                          const std::string& backup_dir);

/// Returns the paths below `data_dir` of the files that `save_secrets` copies.
std::vector<std::string>
secret_names(const std::string& data_dir,
             const std::vector<std::string>& configured);

/// Copies the secrets of a backup into a data directory, each one atomically. A
/// file that already exists is not overwritten. Returns the paths of the
/// existing files that differ from the backup.
/// Errors: disk I/O errors.
result<std::vector<std::string>> restore_secrets(const std::string& backup_dir,
                                                 const std::string& data_dir);

/// Deletes from a backup what `save_secrets` has put there.
void drop_secrets(const std::string& backup_dir);

} // namespace jindou::storage
