#pragma once

#include "actors/http/api/route.hpp"

#include <span>

/// The calls of WuKongIM v3 for histories, lists of chats and commands.
namespace jindou::actors::http {

std::span<const route> binding_routes();
std::span<const route> chat_list_routes();
std::span<const route> history_batch_routes();

} // namespace jindou::actors::http
