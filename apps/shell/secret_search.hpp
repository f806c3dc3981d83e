#pragma once

#include "configs/src/input/environment.hpp"

#include <string>
#include <vector>

namespace jindou::shell {

/// A secret and the path of the file that contains it.
struct found_secret {
  std::string text;
  std::string path;
  /// Why the line may not be the intended secret, or "".
  std::string problem = {};
};

/// The result of a search for secret files. In `found`, admin secrets come
/// before read-only secrets.
struct secret_search {
  std::vector<found_secret> found;
  /// The files that cannot be read, for example because of their permissions.
  std::vector<std::string> closed;
};

/// Where a node on this machine probably is.
struct local_node {
  /// The directories that may hold its secrets, the most likely one first.
  std::vector<std::string> folders;
  /// Its shell port, or "" if that is not known.
  std::string address{};
};

/// Assumes that the node has the same environment as the shell, as it does in a
/// container. Errors in that configuration are ignored.
local_node find_local_node(const configs::environment& variables);

/// Searches `folders` for `operate.secret`, `look.secret` and
/// `moderate.secret`.
secret_search search_secrets(const std::vector<std::string>& folders);

/// Reads the secret from the file that `--secret-file` names.
secret_search read_secret_file(const std::string& path);

} // namespace jindou::shell
