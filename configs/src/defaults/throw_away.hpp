#pragma once

#include "configs/src/table/configuration.hpp"

#include <cstdint>
#include <functional>
#include <string>

/// The options of `--throw-away`: a node for the tests of a product.
namespace jindou::configs {

/// What the program has chosen for such a node.
struct throw_away_place {
  /// A path that does not exist yet.
  std::string data_dir;
  /// A free port of 127.0.0.1. The public URL contains it, so the listener
  /// cannot choose it later.
  std::uint16_t client_port = 0;
};

/// Only `--throw-away` calls it.
using place_finder = std::function<throw_away_place()>;

/// The configuration file can be that of a real node. This resets each of its
/// options that can name a folder, a server or a secret, and adds a warning.
/// Shape: only the file has been loaded.
void keep_only_rules(configuration& x);

/// Assigns the options that are not set. It comes before the defaults of
/// `node.public-url`, which leave these values alone.
void apply_throw_away_defaults(configuration& x, const throw_away_place& at);

/// True if the function above has assigned the option.
bool is_throw_away_default(const configuration& x, const std::string& key);

/// Checks that only this machine can reach the node.
/// Shape: `validate` has accepted `x`.
result<void, config_error> check_throw_away(const options& x);

} // namespace jindou::configs
