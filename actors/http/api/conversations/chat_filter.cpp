#include "actors/http/api/conversations/chat_filter.hpp"

#include "messages/marks/inbox_marks.hpp"

#include <algorithm>

namespace jindou::actors::http {

std::optional<chat_filter> chat_filter_named(std::string_view name) {
  if (name.empty())
    return chat_filter::all;
  if (name == "inbox")
    return chat_filter::inbox;
  if (name == "unread")
    return chat_filter::unread;
  if (name == "archived")
    return chat_filter::archived;
  return std::nullopt;
}

bool may_be_listed(chat_filter list, const conversation_view& of,
                   const channel_end& end, bool muted) {
  if (list == chat_filter::all)
    return true;
  if (is_archived(of, end.last_seq, muted))
    return list == chat_filter::archived;
  return list == chat_filter::inbox
         || (list == chat_filter::unread
             && (is_marked_unread(of, 0)
                 || end.newest() > std::max(of.read_to, of.deleted_at)));
}

message_seq unread_with_mark(const conversation_view& of,
                             const history& found) {
  return std::max<message_seq>(reading_of(of, found).unread,
                               is_marked_unread(of, found.own_seq) ? 1 : 0);
}

} // namespace jindou::actors::http
