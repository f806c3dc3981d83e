#include "actors/chat/conversations/api/chat_filter.hpp"

namespace jindou::actors::http {

std::optional<chat_filter> chat_filter_named(std::string_view name) {
  if (name.empty())
    return chat_filter::all;
  if (name == "inbox")
    return chat_filter::inbox;
  if (name == "unread")
    return chat_filter::unread;
  if (name == "alerting")
    return chat_filter::alerting;
  if (name == "archived")
    return chat_filter::archived;
  return std::nullopt;
}

bool passes(chat_filter list, const policy::attention& x) {
  if (list == chat_filter::alerting)
    return x.is_alerting();
  if (list == chat_filter::unread)
    return x.is_unread() && x.gets_alerts() && !x.is_archived;
  return list == chat_filter::all
         || x.is_archived == (list == chat_filter::archived);
}

} // namespace jindou::actors::http
