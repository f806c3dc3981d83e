#include "messages/policy/attention.hpp"

#include <algorithm>

namespace jindou::policy {

namespace {

no_alert objection_to_alert(const attention& x, const attention_facts& facts) {
  if (!facts.may_read)
    return no_alert::not_reader;
  if (facts.observer && !facts.alerts_observers)
    return no_alert::observer;
  if (!x.is_listed)
    return no_alert::deleted;
  if (x.is_archived)
    return no_alert::archived;
  if (facts.muted)
    return no_alert::muted;
  return x.is_unread() ? no_alert::none : no_alert::read;
}

} // namespace

attention attention_of(const conversation_view& chat,
                       const attention_facts& facts) {
  attention res;
  // A deleted chat returns with its next message, and goes again with it.
  res.is_listed = facts.may_read
                  && (chat.deleted_at == 0 || chat.is_hidden_by_join
                      || facts.newest > chat.deleted_at);
  res.is_archived = chat.archived_until != 0
                    && (facts.muted || facts.last_seq < chat.archived_until);
  // A user who has answered has read what came before.
  const auto seen = std::max(chat.read_to, chat.deleted_at);
  res.is_marked = std::max(seen, facts.answered_to) < chat.unread_until;
  const auto passed = std::max(facts.answered_to, facts.imported_to);
  res.read_to
    = std::max({seen, facts.hidden_to, std::min(passed, facts.newest)});
  if (facts.newest > res.read_to) {
    const auto later = facts.newest - res.read_to;
    res.unread = later - std::min(facts.expired, later - 1);
    res.unread -= std::min(facts.quiet, res.unread);
  }
  res.why = objection_to_alert(res, facts);
  return res;
}

void hide_up_to_join(conversation_view& chat, message_seq joined_after) {
  if (joined_after <= chat.deleted_at)
    return;
  chat.deleted_at = joined_after;
  chat.is_hidden_by_join = true;
}

listed_chat with_notes(listed_chat ticket, const listed_chat& notes) {
  if (!notes.is_listed)
    return ticket;
  // Clients get no row of a deleted ticket, so they know only these settings.
  if (ticket.is_deleted && notes.has_messages) {
    ticket.is_listed = true;
    ticket.is_archived = notes.is_archived;
  }
  ticket.is_archived = ticket.is_archived && !notes.is_alerting;
  ticket.is_unread = ticket.is_unread || notes.is_unread;
  ticket.is_alerting = ticket.is_alerting || notes.is_alerting;
  return ticket;
}

} // namespace jindou::policy
