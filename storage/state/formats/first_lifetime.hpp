#pragma once

#include <string_view>

namespace jindou::storage {

/// The table `control` has under this name the index of the group's first log
/// entry with `detail_flags::expires`, as a decimal number. Retention need not
/// look for expired messages in a group without it, nor before that entry.
constexpr std::string_view first_lifetime_name = "first lifetime";

} // namespace jindou::storage
