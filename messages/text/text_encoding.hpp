#pragma once

#include <string>
#include <string_view>

namespace jindou {

/// Returns `text` with ASCII letters in lower case. Other bytes are unchanged.
std::string lower_case(std::string_view text);

} // namespace jindou
