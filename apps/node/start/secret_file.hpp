#pragma once

#include "apps/node/start/start_error.hpp"
#include "messages/basics/result.hpp"

#include <string>

namespace jindou::app {

/// A secret that a node keeps in a file of its own.
struct secret_file {
  /// What it is, for people: `manager token`.
  std::string name;
  std::string path;
};

/// Reads the secret; the first start writes a random one there that only its
/// owner can read.
/// Errors: in words; code 78 for what is in the file, 1 for what the system
/// refuses.
result<std::string, start_error> secret_of(const secret_file& x);

/// Reads it where it must be there already.
result<std::string, start_error> read_secret(const secret_file& x);

} // namespace jindou::app
