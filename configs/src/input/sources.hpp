#pragma once

#include "configs/src/defaults/throw_away.hpp"
#include "configs/src/input/environment.hpp"

#include <optional>
#include <string>
#include <vector>

namespace jindou::configs {

/// The flags of WuKongIM, which the compatibility mode accepts.
struct wukongim_flags {
  std::optional<std::string> config;
  bool ignore_missing_config = false;
  std::string mode;
  /// True if `config` comes from `-config`, with the single dash of v3.
  bool has_config_of_v3 = false;
};

/// Everything that can give a value to an option.
struct sources {
  environment variables{};
  /// `--config-file`. Without it, `JINDOU_CONFIG_FILE` decides.
  std::optional<std::string> file{};
  /// `--wukongim`. Without it, `JINDOU_WUKONGIM` decides.
  std::optional<bool> wukongim{};
  wukongim_flags v2{};
  std::vector<assignment> flags{};
  /// It has a value with `--throw-away`.
  std::optional<throw_away_place> throw_away{};
};

/// Returns the path of the configuration file, if there is one.
std::optional<std::string> config_file_of(const sources& from);

/// Reads all sources. From the weakest to the strongest, they are: the
/// defaults, WuKongIM's defaults, those of `node.public-url` and
/// `--throw-away`, the file, WuKongIM's file, `WK_` variables, `JINDOU_`
/// variables and flags. Those of WuKongIM count only in the compatibility mode.
/// The caller still has to `validate` the result.
configuration load(const sources& from);

} // namespace jindou::configs
