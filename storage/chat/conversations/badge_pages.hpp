#pragma once

#include "messages/chat/push/push_facts.hpp"
#include "storage/chat/conversations/unread_reads.hpp"
#include "storage/state/applier/served_replicas.hpp"
#include "storage/state/changed_channels.hpp"

namespace jindou::storage {

/// Returns the response to `what`. It is incomplete if the lifetimes are
/// exhausted afterwards.
jindou::result<badge_page> push_view_of(const fetch_badge_page& what,
                                        served_replicas& replicas,
                                        listing_rules rules,
                                        changed_channels& changes);

} // namespace jindou::storage
