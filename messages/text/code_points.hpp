#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace jindou {

/// Returns the characters of `text`, or nothing if it is not UTF-8. Pure.
std::optional<std::u32string> code_points_in(std::string_view text);

} // namespace jindou
