#pragma once

#include "configs/src/input/sources.hpp"
#include "configs/src/wukongim/translation.hpp"

#include <string>
#include <vector>

/// The compatibility mode, `jindou-node --wukongim`.
namespace jindou::configs::wk {

/// Finds and translates the file and the `WK_` variables of v2 or v3, and
/// chooses the data directory. In the result, `root_dir` and `data_dir` are
/// absolute paths.
/// Errors: those of `choose_file`, or the file is not valid YAML or TOML.
result<translation, config_error>
read_installation(const wukongim_flags& flags, const environment& variables);

/// Applies the rules that depend on the final values of the options, and adds
/// the warnings of the mode. Call it after all sources have been applied.
void complete_mode(const translation& found, configuration& to);

/// Returns the warning for a start outside the mode, or none if no `WK_`
/// variable is set.
std::vector<std::string> ignored_variable_warnings(const environment& all);

} // namespace jindou::configs::wk
