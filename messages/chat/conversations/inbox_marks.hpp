#pragma once

#include "messages/chat/conversations/inbox_commands.hpp"
#include "messages/chat/conversations/inbox_mark_row.hpp"

/// How the stored marks change. `policy::attention_of` reads them. Pure.
namespace jindou {

/// Returns the marks after a command. `muted` is the setting before it.
keyed::inbox_mark_row changed_inbox_marks(keyed::inbox_mark_row row,
                                          const command::inbox_marks_put& x,
                                          bool muted);

} // namespace jindou
