#pragma once

#include "configs/config_error.hpp"
#include "configs/option_table.hpp"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::configs {

/// Converts a wk.yaml of WuKongIM v2 to a configuration file that makes jindou
/// behave as v2 does, including v2's defaults. A setting with no matching
/// option becomes a comment without its value, because the value may be a
/// secret. The options in `more` override the file.
/// Errors: the text is not valid YAML, or an option rejects its value. The
/// error includes the line number.
result<std::string, config_error>
conf_of_wk_yaml(std::string_view text,
                const std::vector<std::pair<const option*, std::string>>& more
                = {});

} // namespace jindou::configs
