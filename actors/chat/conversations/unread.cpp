#include "actors/chat/conversations/unread.hpp"

#include <algorithm>

namespace jindou::actors {

history_range deciding_range(std::string_view uid, const conversation_view& of,
                             message_seq last, std::uint32_t shown) {
  history_range out;
  out.channel = of.channel;
  out.last = last;
  out.limit = std::max<std::uint32_t>(shown, 1);
  out.own_of = uid;
  out.own_above = std::max(of.read_to, of.deleted_at);
  return out;
}

message_seq newest_of(const history& found) {
  if (!found.messages.empty())
    return found.messages.back().seq;
  return found.missing.empty() ? 0 : found.missing.back();
}

policy::attention_facts facts_of(const history& found, bool muted) {
  const auto newest = newest_of(found);
  // `expired_unread` reaches up to the corrupt messages after `newest`.
  auto end = newest;
  auto expired = found.expired_unread;
  for (const auto seq : found.missing)
    if (seq > newest) {
      end = seq;
      ++expired;
    }
  return {.observer = found.observes,
          .alerts_observers = found.alerted,
          .newest = newest,
          .last_seq = found.last_seq,
          .hidden_to = found.hidden_to,
          .muted = muted,
          .answered_to = found.own_seq,
          .expired = expired - std::min(expired, end - newest),
          .quiet = found.quiet_lines,
          .imported_to = found.imported_to};
}

policy::attention_facts facts_of(const channel_end& end, bool muted) {
  return {.newest = end.last_at == 0 ? 0 : end.newest(),
          .last_seq = end.last_seq,
          .muted = muted};
}

} // namespace jindou::actors
