#pragma once

#include "actors/http/api/route.hpp"

#include <span>

/// The calls that come from WuKongIM v3, and the forms of its responses. The
/// tables and rules that they use stay in their subjects.
namespace jindou::actors::http {

/// The rows of `send_ban_endpoints.cpp`.
std::span<const route> send_ban_routes();

/// Returns the rows of all `*_endpoints.cpp` of this folder.
std::span<const route> v3_routes();

} // namespace jindou::actors::http
