#pragma once

#include "messages/log/look_up.hpp"
#include "storage/state/replica_store.hpp"

#include <string>
#include <vector>

/// What one replica answers to a `look_up`. No record of the log is read.
namespace jindou::storage {

result<std::vector<std::vector<stream_state>>>
view_of(const fetch_streams& what, state& of);

result<std::vector<seq_span>> view_of(const fetch_id_spans& what, state& of);

/// Goes by the fingerprints in the position blocks, and passes over a block
/// that is damaged.
result<number_candidates> view_of(const fetch_candidates& what,
                                  replica_store& of);

result<message_seq> view_of(const fetch_read_to& what, state& of);
result<std::string> view_of(const fetch_note& what, state& of);
result<retention_view> view_of(const fetch_retention& what, state& of);

inline result<control_values> view_of(const fetch_control&, replica_store& of) {
  return of.all_control();
}

} // namespace jindou::storage
