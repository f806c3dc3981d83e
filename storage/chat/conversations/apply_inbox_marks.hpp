#pragma once

#include "messages/chat/conversations/inbox_mark_row.hpp"
#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Archives chats and marks them as unread. `change_marks` deletes the marks of
/// a conversation that ends.
class inbox_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::inbox_marks_put& x);

  /// Ends both marks of a chat that the user deletes, and the unread mark of
  /// one that the user reads, also if the read position stays.
  result<void> follow(const command::conversation_put& x);

  /// Deletes an unread mark that the positions of `x` have ended. Call it
  /// before they are lowered, because the mark would then return.
  result<void> drop_ended_mark(const conversation_row& x);

private:
  result<void> replace(const keyed::inbox_mark_row& old,
                       const keyed::inbox_mark_row& now);
};

} // namespace jindou::storage
