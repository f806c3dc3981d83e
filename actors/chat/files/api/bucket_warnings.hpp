#pragma once

#include "messages/options.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Returns a warning for each setting of the bucket that cannot work or is
/// risky. No warning quotes a key. Pure.
std::vector<std::string> bucket_warnings(const option_sections::files& files);

} // namespace jindou::actors::http
