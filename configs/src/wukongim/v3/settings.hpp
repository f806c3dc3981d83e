#pragma once

#include "configs/src/wukongim/settings.hpp"

#include <string>
#include <string_view>

/// Reads the configuration of WuKongIM v3.
namespace jindou::configs::wk::v3 {

/// Returns the key under which `settings` has a path of the TOML file, such as
/// `node_data_dir` for `node.data_dir`. The variable `WK_NODE_DATA_DIR` has the
/// same key.
std::string key_of(std::string_view path);

/// Parses `text`, the content of the wukongim.toml at `path`, and overrides its
/// settings with the `WK_` variables. An empty variable clears its setting. The
/// function `plain_lines` defines the accepted text encodings.
/// Shape: the text of a list is JSON, as in a variable.
result<settings, config_error> read_settings(std::string_view text,
                                             const std::string& path,
                                             const environment& variables);

} // namespace jindou::configs::wk::v3
