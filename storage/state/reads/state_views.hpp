#pragma once

#include "messages/actors.hpp"
#include "storage/state/replica_store.hpp"

#include <string>
#include <vector>

namespace jindou::storage {

/// Returns what one replica says to a read.
result<user_view> view_of(const fetch_user& what, replica_store& mine);
result<channel_view> view_of(const fetch_channel& what, state& of);
result<person_view> view_of(const fetch_person& what, state& of);
result<std::vector<conversation_view>> view_of(const fetch_conversations& what,
                                               state& of);
result<std::vector<list_member>> view_of(const fetch_members& what, state& of);
result<std::vector<std::string>> view_of(const fetch_unopened& what, state& of);

/// Returns the last seq of a channel, and where its newest message lies.
result<channel_end> end_of(const channel_key& key, state& of);

/// Turns seqs into positions; never of what has expired or is not applied.
result<read_rows_ptr> resolve(const history_request_ptr& what, state& of);

/// Says which records must be looked at before the last message of the one who
/// asks is known: some of those that nobody has noted; null = none.
result<search_own_ptr> search_for(const history_request_ptr& what, state& of);

} // namespace jindou::storage
