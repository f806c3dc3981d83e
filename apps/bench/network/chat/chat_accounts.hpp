#pragma once

#include "apps/bench/network/chat/chat.hpp"
#include "apps/bench/network/chat/chat_mix.hpp"

#include <string>
#include <vector>

namespace jindou::bench {

/// Returns the calls that create the groups among the rooms of `first`.
std::vector<http_call> group_calls(const std::vector<chat_event>& first);

/// Creates the users of the chat benchmark, and the groups among the rooms of
/// `first`. Returns what went wrong, or nothing.
std::string make_chat_accounts(const chat_options& options, const chat_mix& mix,
                               const std::vector<chat_event>& first);

} // namespace jindou::bench
