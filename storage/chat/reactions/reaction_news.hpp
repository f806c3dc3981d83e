#pragma once

#include "messages/reactions/reaction_queries.hpp"
#include "storage/state/applier/served_replicas.hpp"
#include "storage/state/reads/message_lifetimes.hpp"

namespace jindou::storage {

/// Returns the response to `what`. It hides from each reader what the call
/// /reaction/sync hides. `lifetimes` is null if messages do not expire.
jindou::result<reaction_news> reaction_news_of(const fetch_reaction_news& what,
                                               served_replicas& replicas,
                                               message_lifetimes* lifetimes);

} // namespace jindou::storage
