#pragma once

#include <cstdint>

namespace jindou {

/// The payload type of the messages in which the system account tells a user
/// group who has joined, left or renamed it.
constexpr std::uint16_t group_line_type = 1'100;

} // namespace jindou
