#pragma once

#include "apps/node/start/start_error.hpp"
#include "messages/basics/result.hpp"

#include <cstddef>
#include <string>

namespace jindou::app {

constexpr std::size_t secret_bytes_max = 1'024;

/// The location of a secret that the node keeps in a separate file.
struct secret_file {
  /// The name of the secret in error messages, for example "manager token".
  std::string name;
  std::string path;
  /// True if the node runs without this file, and does not create it.
  bool is_optional = false;
};

/// The advice for a file for which `is_readable_by_all` is true.
constexpr auto readable_by_all
  = "the file is readable by others. Run chmod 600 "
    "on it, or mount it with mode 0440";

/// True if users outside the group of an existing file have access to it. The
/// group may have access, because Kubernetes mounts secrets that way.
bool is_readable_by_all(const std::string& path);

/// Returns the secret from its file. If the file does not exist, creates it
/// with a random secret, readable only by its owner.
/// Errors: exit code 78 if the content is invalid or users outside the file's
/// group can access it, and exit code 1 if a system call fails.
result<std::string, start_error> secret_of(const secret_file& x);

/// Returns 24 random bytes as hex.
std::string random_secret();

/// Replaces the file with one that contains the line `text` and that only its
/// owner can access. After a power failure, the file is the old or the new one.
result<void, start_error> write_secret(const secret_file& x,
                                       const std::string& text);

/// Returns the secret from an existing file. It never creates the file.
result<std::string, start_error> read_secret(const secret_file& x);

/// True if the file has a comment in the place of its secret.
bool is_commented_out(const secret_file& x);

} // namespace jindou::app
