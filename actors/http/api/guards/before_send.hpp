#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/pools/channel.hpp"

#include <functional>
#include <string_view>
#include <vector>

namespace jindou::actors::http {

/// Asks `msg.before_send` about messages of the back end, before `submit_all`.
/// A rejected message gets its verdict, and a changed one its new payload.
/// `is_valid` checks a new payload.
/// Shape: the hook is on, and each batch has one message.
waiting<void> ask_before_send(http_call& call, std::vector<submit_batch>& all,
                              std::function<bool(std::string_view)> is_valid);

} // namespace jindou::actors::http
