#pragma once

#include "messages/chat/conversations/catch_up_queries.hpp"
#include "messages/chat/groups/fetch_labels.hpp"
#include "messages/log/queries/repair_query.hpp"
#include "storage/state/applier/served_replicas.hpp"

#include <string>
#include <vector>

/// Answers the queries of the catch-up, of labels and of repairs, which read
/// several Raft groups.
namespace jindou::storage {

group_positions news_of(const fetch_positions& what, served_replicas& all);

group_terms news_of(const fetch_terms& what, served_replicas& all);

jindou::result<std::vector<chat_news>> news_of(const fetch_chat_news& what,
                                               served_replicas& all);

jindou::result<std::vector<std::string>> news_of(const fetch_labels& what,
                                                 served_replicas& all);

jindou::result<repair_page> news_of(const fetch_repairs& what,
                                    served_replicas& all);

} // namespace jindou::storage
