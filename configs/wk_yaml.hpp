#pragma once

#include "configs/config_error.hpp"
#include "configs/option_table.hpp"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::configs {

/// Returns the node.conf that does what WuKongIM v2 does with this wk.yaml, its
/// defaults included. A setting without a counterpart becomes a comment, but
/// never with its value: it may be a secret. `more` wins over the file.
/// Errors: no YAML, or a value that its option does not take; with the line.
result<std::string, config_error>
conf_of_wk_yaml(std::string_view text,
                const std::vector<std::pair<const option*, std::string>>& more
                = {});

} // namespace jindou::configs
