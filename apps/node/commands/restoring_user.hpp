#pragma once

#include <string>

namespace jindou::app {

/// Says why root must not restore into `data_dir`, or returns "". A node that
/// runs as the owner of that directory could not read the files of root.
std::string rejection_of_root(const std::string& data_dir);

} // namespace jindou::app
