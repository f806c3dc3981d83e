#pragma once

#include "messages/log/commands/inbox_commands.hpp"
#include "messages/pools/views.hpp"
#include "messages/tables/inbox_mark_row.hpp"

/// When a chat is archived or marked as unread. Pure.
namespace jindou {

/// `last_seq` also counts deleted messages, so that a recall does not return
/// the chat to the archive.
bool is_archived(const conversation_view& of, message_seq last_seq, bool muted);

/// `own_seq` is the user's last message, or 0. An answer counts as reading.
bool is_marked_unread(const conversation_view& of, message_seq own_seq);

/// Returns the marks after a command. `muted` is the setting before it.
keyed::inbox_mark_row changed_inbox_marks(keyed::inbox_mark_row row,
                                          const command::inbox_marks_put& x,
                                          bool muted);

} // namespace jindou
