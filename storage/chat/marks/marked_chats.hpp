#pragma once

#include "messages/chat/marks/mark_queries.hpp"
#include "storage/state/applier/served_replicas.hpp"

#include <optional>
#include <vector>

/// The queries for marks that read the replicas of users and of channels.
namespace jindou::storage {

jindou::result<std::vector<mark_facts>> marks_of(const fetch_mark_facts& what,
                                                 served_replicas& all);

std::vector<std::optional<fully_read>> marks_of(const fetch_fully_read& what,
                                                served_replicas& all);

} // namespace jindou::storage
