#pragma once

#include "messages/log/queries/push_facts.hpp"
#include "storage/state/applier/served_replicas.hpp"
#include "storage/state/reads/unread_reads.hpp"

#include <vector>

namespace jindou::storage {

/// Returns the response to `what`, from the replicas of the users and of the
/// channels. It is incomplete if the lifetimes are exhausted afterwards.
jindou::result<std::vector<push_facts>>
push_view_of(const fetch_push_facts& what, served_replicas& replicas,
             listing_rules rules);

} // namespace jindou::storage
