#pragma once

#include "configs/src/input/sources.hpp"

#include <string>
#include <string_view>

namespace jindou::configs::wk {

/// Implements `--from-wk-yaml`. Converts `text`, the content of the wk.yaml at
/// `path`, to a configuration file that makes jindou behave as v2 does,
/// including v2's defaults. The `WK_` variables and the flags of `more`
/// override the file. The manager token and the values of settings without
/// effect are left out, because they may be secrets.
/// Errors: the text is not valid YAML, or an option rejects its value.
result<std::string, config_error>
converted(std::string_view text, const std::string& path, const sources& more);

} // namespace jindou::configs::wk
