#pragma once

#include "storage/state/formats/rows.hpp"
#include "storage/state/keyed_tables.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The accesses to keyed tables that several files need.
namespace jindou::storage {

/// Returns the uids of a list, sorted.
result<std::vector<std::string>> uids_on_list(keyed_tables& in, chan_t chan_no,
                                              command::list which);

/// Returns the first `limit` of a list behind `after`, sorted by uid.
result<std::vector<list_member>> members_after(keyed_tables& in, chan_t chan_no,
                                               command::list which,
                                               std::string_view after,
                                               std::size_t limit);

/// Returns the first `limit` conversations of a user behind `after`, in the
/// order of their channels. `kind`: of `command::conversation_kind`.
result<std::vector<conversation_row>>
conversations_after(keyed_tables& in, std::string_view uid, std::uint8_t kind,
                    const channel_key& after, std::size_t limit);

/// Returns the streams of a message, sorted by key.
result<std::vector<stream_state>> streams_of(keyed_tables& in, chan_t chan_no,
                                             std::string_view client_msg_no);

/// Returns 0 if no message with that id has come from another server.
result<message_seq> imported_seq(keyed_tables& in, chan_t chan_no,
                                 message_id id);

result<std::optional<std::string>> control_value(keyed_tables& in,
                                                 std::string_view name);

/// Returns the control values whose names begin with `prefix`.
result<std::map<std::string, std::string>>
control_values_with(keyed_tables& in, std::string_view prefix);

void put_control(keyed_tables& in, std::string_view name, std::string_view x);

/// Shape: `in` belongs to the group of that user.
result<bool> has_running_erasure(keyed_tables& in, std::string_view uid);

} // namespace jindou::storage
