#pragma once

#include "storage/error.hpp"

#include <string>

namespace jindou::storage {

/// Copies the secrets that a node keeps beside its store (manager token, those
/// of the shell) from one directory into another, each whole or not at all. One
/// that is there stays as it is.
/// Errors: those of the disk.
result<void> copy_secrets(const std::string& from, const std::string& to);

/// Removes them.
void drop_secrets(const std::string& dir);

} // namespace jindou::storage
