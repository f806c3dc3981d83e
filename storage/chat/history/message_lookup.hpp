#pragma once

#include "messages/catalog/look_up.hpp"
#include "storage/state/replica_store.hpp"

#include <string>
#include <vector>

/// Computes one replica's responses to `look_up` requests. For `lifetimes`,
/// see `readable_seqs`.
namespace jindou::storage {

class message_lifetimes;

result<std::vector<std::vector<stream_state>>>
view_of(const fetch_streams& what, state& of);

result<std::vector<seq_span>> view_of(const fetch_id_spans& what, state& of);

/// Returns the messages that may have one of the wanted `client_msg_no` values.
/// It compares only the 16-bit hashes in the channel's index, so false matches
/// are possible. Corrupt index rows are skipped.
result<number_candidates> view_of(const fetch_candidates& what,
                                  replica_store& of);

result<stream_owner> view_of(const fetch_stream_owner& what, replica_store& of,
                             message_lifetimes* lifetimes = nullptr);

/// True if reads return the message. A message that this replica has not
/// applied yet counts as readable.
result<bool> view_of(const fetch_readable::message& what, state& of,
                     message_lifetimes* lifetimes = nullptr);

result<message_seq> view_of(const fetch_read_to& what, state& of,
                            message_lifetimes* lifetimes = nullptr);
result<std::string> view_of(const fetch_note& what, state& of);
result<retention_view> view_of(const fetch_retention& what, state& of);

inline result<control_values> view_of(const fetch_control&, replica_store& of) {
  return control_values_with(of.rows(), "");
}

} // namespace jindou::storage
