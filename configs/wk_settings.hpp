#pragma once

#include "configs/config_error.hpp"

#include <map>
#include <string>
#include <string_view>

namespace jindou::configs {

/// One value of a wk.yaml; the items of a list are joined by commas.
struct wk_setting {
  /// As it is written, with dots: `webhook.httpAddr`.
  std::string key;
  std::string text;
  int line = 0;
};

/// By their keys in small letters: v2 takes any.
using wk_settings = std::map<std::string, wk_setting>;

/// Reads the configuration of WuKongIM v2, in the encodings of `plain_lines`.
/// Empty values are left out: they mean the default there.
result<wk_settings, config_error> read_wk_settings(std::string_view text);

} // namespace jindou::configs
