#pragma once

#include "messages/chat/presence/presence_queries.hpp"
#include "storage/state/applier/served_replicas.hpp"

#include <vector>

namespace jindou::storage {

/// Returns the response to `what`, from the replicas of the users and of the
/// channels.
jindou::result<std::vector<presence_facts>>
presence_facts_of(const fetch_presence& what, served_replicas& replicas);

} // namespace jindou::storage
