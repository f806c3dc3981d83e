#pragma once

#include "messages/actors.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/state/replica_store.hpp"

#include <string>
#include <vector>

namespace jindou::storage {

class message_lifetimes;

/// Each `view_of` returns one replica's response to a read request.
result<user_view> view_of(const fetch_user& what, replica_store& mine);
result<keyed::channel_rows> cached_rows_of(const channel_key& key, state& of);
result<channel_view> view_of(const fetch_channel& what, state& of);
result<person_view> view_of(const fetch_person& what, state& of);
result<std::vector<conversation_view>> view_of(const fetch_conversations& what,
                                               state& of);
result<std::vector<list_member>> view_of(const fetch_members& what, state& of);
result<std::vector<std::string>> view_of(const fetch_unopened& what, state& of);
result<std::vector<row_values>> view_of(const fetch_rows& what, state& of);

/// Returns what `may_read` needs to know about the user of `by` and one
/// channel. `id` has no command suffix.
result<reader_facts> reader_facts_of(const fetch_access& by, std::uint8_t type,
                                     std::string_view id, state& of);

/// Returns the last sequence number of a channel, and the id and storage
/// position of its newest message that can still be read. For `lifetimes`, see
/// `readable_seqs`.
result<channel_end> end_of(const channel_key& key, state& of,
                           message_lifetimes* lifetimes = nullptr,
                           last_ids ids = last_ids::wanted);

/// Finds where the messages that a history request asks for are stored. The
/// result has only applied messages that have not expired and that retention
/// has not hidden from reads.
result<read_rows_ptr> resolve(const history_request_ptr& what, state& of,
                              message_lifetimes* lifetimes = nullptr);

/// Returns the next log records to search for the last message of the user
/// `range.own_of`, or null if no search is needed. A search is needed only for
/// messages that were stored before the store began to record senders.
result<search_own_ptr> search_for(const history_request_ptr& what, state& of);

} // namespace jindou::storage
