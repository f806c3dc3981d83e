#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

namespace jindou::storage {

/// Takes the type and the id of a channel that the present entry changes. The
/// overlays call it and not the rules, so that a new rule cannot forget it.
using channel_listener = std::function<void(std::uint8_t, std::string_view)>;

} // namespace jindou::storage
