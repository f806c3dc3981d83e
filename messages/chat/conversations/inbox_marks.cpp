#include "messages/chat/conversations/inbox_marks.hpp"

#include <algorithm>

namespace jindou {

keyed::inbox_mark_row changed_inbox_marks(keyed::inbox_mark_row row,
                                          const command::inbox_marks_put& x,
                                          bool muted) {
  const auto next = x.last_seq + 1;
  if (x.archived)
    row.archived_until
      = *x.archived ? next - std::min(x.unseen, x.last_seq) : 0;
  else if (row.archived_until != 0 && row.archived_until < next)
    row.archived_until = muted ? next : 0;
  if (x.unread)
    row.unread_until = *x.unread ? next : 0;
  return row;
}

} // namespace jindou
