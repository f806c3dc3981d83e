#pragma once

#include "apps/node/start/start_error.hpp"
#include "messages/basics/result.hpp"

#include <string>

namespace jindou::app {

/// The location of a secret that the node keeps in a separate file.
struct secret_file {
  /// The name of the secret in error messages, for example "manager token".
  std::string name;
  std::string path;
};

/// Returns the secret from its file. If the file does not exist, creates it
/// with a random secret, readable only by its owner.
/// Errors: exit code 78 if the content is invalid or other users can access the
/// file, and exit code 1 if a system call fails.
result<std::string, start_error> secret_of(const secret_file& x);

/// Returns the secret from an existing file. It never creates the file.
result<std::string, start_error> read_secret(const secret_file& x);

} // namespace jindou::app
