#pragma once

#include "configs/src/wukongim/settings.hpp"
#include "messages/dialects.hpp"

#include <optional>
#include <string>
#include <vector>

namespace jindou::configs::wk {

/// A remark on a setting. It never contains a value that may be a secret.
struct note {
  std::string text;
  /// True if the setting probably does not do what its author intended.
  bool needs_action = false;
};

/// The settings of v2 or v3, expressed as options.
struct translation {
  dialect rules = dialect::v2;
  std::vector<assignment> defaults;
  std::vector<assignment> given;
  std::vector<note> notes;
  /// The settings that stop the start, such as those that v2 would read as the
  /// opposite of what they say.
  std::vector<config_error> errors;
  /// The plugins that may filter messages, separated by commas.
  std::string plugins;
  /// These settings have no option, and the caller decides what they mean.
  std::optional<setting> root_dir;
  std::optional<setting> data_dir;
  std::optional<setting> seed;
  std::optional<setting> plugin_dir;
  bool has_plugins_on = true;
  /// False if v3 would have no HTTP API, so that jindou's keeps its token.
  bool has_open_api = true;
};

/// Translates settings by the rules of v2. A value that v2 cannot read gives
/// the default, and a number outside its option's range gives the nearest
/// allowed value. Both get a note. Pure.
translation translate(settings all);

/// Opens the HTTP API as v2 does, unless some source gives a manager token or
/// sets `http.manager-token-on`. With a token, v2's `demo.on` gives no access
/// to data, so `demo.data-on` is then off by default. Call it after all sources
/// have been applied.
void apply_token_default(configuration& to);

} // namespace jindou::configs::wk
