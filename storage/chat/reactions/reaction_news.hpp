#pragma once

#include "messages/chat/reactions/reaction_queries.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/state/applier/served_replicas.hpp"

namespace jindou::storage {

/// Returns the response to `what`. It hides from each reader what the call
/// /reaction/sync hides. `lifetimes` is null if messages do not expire.
jindou::result<reaction_news> reaction_news_of(const fetch_reaction_news& what,
                                               served_replicas& replicas,
                                               message_lifetimes* lifetimes);

} // namespace jindou::storage
