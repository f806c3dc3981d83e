#include "storage/chat/conversations/unread_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/threads/card_digests.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/chat/imports/imported_reads.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "storage/state/formats/line_runs.hpp"
#include "storage/state/formats/own_messages.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

result<void> add_end(state& in, channel& of, const std::string& uid,
                     message_lifetimes* lifetimes, attended_chat& to) {
  const auto& x = to.view;
  const auto hidden = to.facts.hidden_to
    = std::max<message_seq>(of.head.first_seq - 1, of.row.hidden_to);
  const auto last = of.head.last_seq;
  TRY(newest, readable_seqs{in, of, nullptr}.newest(hidden, last));
  // A lifetime costs the read of a record, so only those that decide get it.
  const auto decided = x.deleted_at != 0 && !x.is_hidden_by_join
                         ? x.deleted_at
                         : std::max(x.read_to, x.deleted_at);
  if (lifetimes != nullptr) {
    TRY(alive, readable_seqs{in, of, lifetimes}.newest(
                 std::max(hidden, decided), newest));
    newest = alive;
  }
  to.facts.newest = newest > hidden ? newest : 0;
  TRY(no_line, x.archived_until == 0
                 ? last
                 : line_runs{in, of.row, sender_digest(uid)}.skip_back(last));
  to.facts.last_seq = no_line;
  return {};
}

result<void> add_read_messages(state& in, channel& of, const std::string& uid,
                               attention_depth depth, attended_chat& to) {
  TRY(own, own_messages_of(in, of, uid, to.view.read_to));
  to.facts.answered_to = own.answered_to;
  TRY(imported, imported_read_to(in, of.row, uid, to.view.read_to));
  to.facts.imported_to = imported;
  const auto most = to.now();
  const auto newest = to.facts.newest;
  if (most.unread == 0)
    return {};
  if (depth != attention_depth::unread && own.kept.empty()) {
    TRY(last, line_runs{in, of.row}.skip_back(newest));
    if (last == newest)
      return {};
  }
  TRY(count,
      readable_seqs{in, of, nullptr}.count_unread(most.read_to, newest, own));
  to.facts.quiet = most.unread - count;
  return {};
}

} // namespace

result<attended_chat> attended_chat_of(state& in, const std::string& uid,
                                       conversation_view x,
                                       attention_depth depth,
                                       listing_rules rules) {
  attended_chat res{std::move(x)};
  const auto& key = res.view.channel;
  TRY(found, in.channels().find(key.type, key.id));
  if (found == nullptr) {
    res.facts.may_read = may_read(key, uid);
    return res;
  }
  auto& of = *found;
  res.flags = of.row.flags;
  TRY(place, needs_reader_facts(key, uid) ? place_of_reader(in, of.row, uid)
                                          : reader_facts{});
  res.facts = attention_facts_of(of.row, uid, place);
  if (depth == attention_depth::gets_alerts
      || (depth == attention_depth::is_alerting && !res.now().gets_alerts()))
    return res;
  if (rules.since_join) {
    TRY(joined, reads_after(in, key, uid, place.observer));
    policy::hide_up_to_join(res.view, joined);
  }
  TRY(add_end(in, of, uid, rules.lifetimes, res));
  if (const auto most = res.now(); most.unread != 0 || most.is_marked)
    TRY(add_read_messages(in, of, uid, depth, res));
  return res;
}

} // namespace jindou::storage
