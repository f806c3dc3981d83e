#pragma once

#include "storage/error.hpp"

#include <string>

namespace jindou::storage {

/// Copies the node's secret files (the manager token and the shell's secrets)
/// from one directory to another. Each file is copied atomically. A file that
/// already exists in `to` is not overwritten.
/// Errors: disk I/O errors.
result<void> copy_secrets(const std::string& from, const std::string& to);

/// Deletes from `dir` the secret files that `copy_secrets` copies.
void drop_secrets(const std::string& dir);

} // namespace jindou::storage
