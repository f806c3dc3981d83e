#pragma once

#include "configs/src/table/configuration.hpp"

#include <map>
#include <string>
#include <vector>

namespace jindou::configs {

/// Environment variables by name.
using environment = std::map<std::string, std::string>;

/// The variables that stand for `--config-file` and `--wukongim`.
constexpr auto config_file_variable = "JINDOU_CONFIG_FILE";
constexpr auto wukongim_variable = "JINDOU_WUKONGIM";

/// Returns the environment of this process.
environment own_environment();

/// Returns the value of a variable without the white space around it, or "" if
/// the variable is not set.
std::string variable_value(const environment& all, const std::string& name);

/// Returns the variable of an option, such as `JINDOU_NODE_DATA_DIR`.
std::string variable_name(const option& x);

/// Returns the values that `JINDOU_` variables give to options. An empty
/// variable counts only for a string that may be empty.
std::vector<assignment> assignments_of(const environment& all);

/// Adds an error for each `JINDOU_` variable that nearly matches an option, and
/// a warning for those that fit none.
void check_unknown_variables(const environment& all, configuration& to);

/// Returns warnings that name the variables of options whose value is in
/// quotes. With `wukongim`, the `WK_` variables count too. The warnings leave
/// out the values, which can be secrets.
std::vector<std::string> quoted_variable_warnings(const environment& all,
                                                  bool wukongim);

} // namespace jindou::configs
