#pragma once

#include "messages/chat/conversations/fetch_mentions.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/state/state.hpp"

#include <vector>

namespace jindou::storage {

/// `lifetimes` is null if messages do not expire.
result<std::vector<keyed::mention_row>>
view_of(const fetch_mentions& what, state& of, message_lifetimes* lifetimes);

} // namespace jindou::storage
