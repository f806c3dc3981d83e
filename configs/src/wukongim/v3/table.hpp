#pragma once

#include "configs/src/wukongim/table.hpp"

#include <span>
#include <string_view>

/// The table of WuKongIM v3's settings.
namespace jindou::configs::wk::v3 {

/// The key of each row is its path in the TOML file.
std::span<const counterpart> counterparts();

/// Says why a setting without a counterpart has no effect. Returns "" if v3
/// does not have the setting either.
/// Shape: `key` is a result of `key_of`.
std::string_view remark_on(std::string_view key);

} // namespace jindou::configs::wk::v3
