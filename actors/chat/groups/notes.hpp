#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/groups/tables/staff_row.hpp"

#include <string>
#include <vector>

/// Reads the staff of a ticket, and keeps their conversations with its notes.
namespace jindou::actors {

/// Returns the rows sorted by uid.
waiting<result<std::vector<keyed::staff_row>>> read_staff(node_call& call,
                                                          channel_key ticket);

/// Creates and deletes the conversations of the staff who have gained or lost
/// the notes by the commands with the results `done`.
waiting<result<void>> finish_change_of_notes(node_call& call,
                                             channel_key ticket,
                                             const applied_list& done);

/// Replaces the staff. It calls `node_call::note_change`.
/// Errors: those of `command::staff_put`.
waiting<result<void>> replace_staff(node_call& call, channel_key ticket,
                                    std::vector<std::string> uids);

/// Deletes the conversations of the notes for users who have left the staff.
waiting<result<void>> unlist_notes_for(node_call& call, channel_key ticket,
                                       std::vector<std::string> uids);

} // namespace jindou::actors
