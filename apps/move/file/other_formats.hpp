#pragma once

#include "apps/move/json_values.hpp"

#include <string>
#include <string_view>

/// Recognises the files that the import does not read. Pure.
namespace jindou::moving {

/// Names the format of a file by the beginning of its first object. Returns ""
/// if it knows none.
std::string_view other_format_of(const json& first);

/// Returns the error for a file of this format.
std::string other_format_text(std::string_view format);

} // namespace jindou::moving
