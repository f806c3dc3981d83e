#pragma once

#include "messages/catalog/look_up.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/state/state.hpp"

namespace jindou::storage {

/// Decides on the retry of one RECV. `of` is the replica of its channel.
result<retry_verdict> view_of(const fetch_retries::message& what, state& of,
                              message_lifetimes* lifetimes = nullptr);

} // namespace jindou::storage
