#pragma once

#include "configs/src/input/environment.hpp"

#include <string>
#include <string_view>

/// Finds the traces of WuKongIM v3 on this machine. It changes no file.
namespace jindou::configs::wk::v3 {

/// True for a path such as `wukongim.toml`, `NODE1.TOML` or
/// `wukongim.toml.example`.
bool is_toml_name(const std::string& path);

/// Returns the file that v3 reads without `-config`, or "" if there is none.
std::string usual_file();

/// Returns the name of a variable that is set and that only v3 has, or "".
std::string own_variable_in(const environment& variables);

/// Returns the data folder of a real v3 that is `path` or contains it, or "".
std::string data_folder_around(const std::string& path);

} // namespace jindou::configs::wk::v3
