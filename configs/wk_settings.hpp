#pragma once

#include "configs/config_error.hpp"

#include <map>
#include <string>
#include <string_view>

namespace jindou::configs {

/// One setting of a wk.yaml file. If its value is a list, `text` holds the
/// items joined by commas.
struct wk_setting {
  /// The key as spelled in the file, with dots between the levels, such as
  /// `webhook.httpAddr`.
  std::string key;
  std::string text;
  int line = 0;
};

/// Settings indexed by their keys in lower case, because WuKongIM v2 ignores
/// the case of keys.
using wk_settings = std::map<std::string, wk_setting>;

/// Parses a configuration file of WuKongIM v2. The function `plain_lines`
/// defines the accepted text encodings. Settings with empty values are left
/// out, because v2 uses the default for them.
result<wk_settings, config_error> read_wk_settings(std::string_view text);

} // namespace jindou::configs
