#pragma once

#include "configs/src/table/configuration.hpp"

#include <functional>
#include <string>

/// Changes the defaults to those for production if `node.public-url` is set.
namespace jindou::configs {

/// What the defaults depend on, apart from the options.
struct surroundings {
  /// The absolute path at which relative paths start.
  std::string working_dir;
  /// True if `--config-file` is given, as in the systemd unit. The image names
  /// its file with a variable.
  bool has_file_flag = false;
  std::function<bool(const std::string& path)> exists;
};

/// Brings `node.public-url` into its canonical form, and assigns its defaults
/// to the options that are not set. It adds a warning for each thing that the
/// operator must still provide. Without the option, it changes nothing.
void apply_public_defaults(configuration& x, const surroundings& around);

/// True if the start creates `jwt.secret-file` if that is missing.
bool creates_jwt_secret(const option_values& x);

} // namespace jindou::configs
