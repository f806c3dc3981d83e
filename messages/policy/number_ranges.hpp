#pragma once

#include <cstdint>
#include <string_view>

/// Lists of numbers and ranges in options, such as `7, 1000-2000`. Pure.
namespace jindou::moderation {

/// True if `list` is well-formed, and no number in it exceeds `most`.
bool is_number_list(std::string_view list, std::uint32_t most);

/// True if `list` has `x`. Malformed entries have no number.
bool lists_number(std::string_view list, std::uint32_t x);

} // namespace jindou::moderation
