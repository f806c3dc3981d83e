#pragma once

#include "messages/chat/push/push_facts.hpp"
#include "storage/chat/conversations/unread_reads.hpp"
#include "storage/state/applier/served_replicas.hpp"

#include <vector>

namespace jindou::storage {

/// Returns the response to `what`, from the replicas of the users and of the
/// channels. It is incomplete if the lifetimes are exhausted afterwards.
jindou::result<std::vector<push_facts>>
push_view_of(const fetch_push_facts& what, served_replicas& replicas,
             listing_rules rules);

} // namespace jindou::storage
