#pragma once

#include <string_view>

namespace jindou {

/// The control group stores each named token of the manager API under this
/// prefix and its name. The value of a revoked token is empty.
constexpr std::string_view manager_token_prefix = "manager token ";

} // namespace jindou
