#pragma once

#include "messages/chat/marks/receipt.hpp"
#include "messages/chat/presence/presence_queries.hpp"

#include <string_view>

/// Explains what one member of a chat sees of another one. The results are the
/// words of docs/operate/support.md. Pure.
namespace jindou::actors::inspection {

/// Returns which tick a member's receipt gives to the message `seq`, or why it
/// gives none.
constexpr std::string_view tick_state(const jindou::receipt& x, message_seq seq,
                                      bool hides_reading) {
  if (x.joined_after >= seq)
    return "joined_later";
  if (x.read_seq >= seq)
    return "read";
  if (x.delivered_seq >= seq)
    return hides_reading ? "hides_reading" : "delivered";
  return x.delivered_seq == 0 ? "never_marked" : "not_marked";
}

/// Returns the state that a watcher gets, or why the watch is forbidden.
constexpr std::string_view watch_state(const presence_facts& x, bool online) {
  if (may_watch(x))
    return online ? "online" : "offline";
  if (x.hidden)
    return "hides_presence";
  if (x.denied)
    return "has_blocked";
  return x.has_written ? "no_shared_chat" : "never_wrote";
}

} // namespace jindou::actors::inspection
