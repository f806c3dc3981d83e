#pragma once

#include "messages/basics/bytes.hpp"

#include <array>
#include <cstddef>

namespace jindou::wire {

/// Returns the SHA-256 hash of `bytes`.
std::array<std::byte, 32> sha256(byte_span bytes);

} // namespace jindou::wire
