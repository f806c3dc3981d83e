#include "actors/inspection/trace_queries/receipt.hpp"

#include "messages/basics/hash.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

bool holds(std::span<const std::uint64_t> all, std::uint64_t x) {
  return std::find(all.begin(), all.end(), x) != all.end();
}

/// Sets `what` to `at_us` if `at_us` is earlier, or if `what` is still 0 (not
/// set).
void first(std::int64_t& what, std::int64_t at_us) {
  if (what == 0 || at_us < what)
    what = at_us;
}

} // namespace

receipt::receipt(const trace_memory::view& from, const receipt_question& what)
    : complete(what.sent_us >= from.exact_since_us) {
  find_links(from, what);
  auto user = hash_of_user(what.uid);
  from.for_each([&](const trace& x) { read(x, what, user); });
  // A `written` record means that the connection has no pending output. So the
  // first such record after the push shows that the message was written.
  from.for_each([&](const trace& x) {
    auto* link = x.what == trace_event::written ? find(x.words[0]) : nullptr;
    if (link && link->pushed && x.at_us >= link->pushed_us)
      first(link->written_us, x.at_us);
  });
}

void receipt::find_links(const trace_memory::view& from,
                         const receipt_question& what) {
  for (auto who : what.open) {
    links.emplace_back();
    links.back().to = who;
  }
  const auto user = hash_of_user(what.uid);
  from.for_each([&](const trace& x) {
    if (x.what != trace_event::opened && x.what != trace_event::closed)
      return;
    session_trace in{x};
    if (in.user_hash != user)
      return;
    auto* link = find(in.who);
    if (link == nullptr) {
      link = &links.emplace_back();
      link->to = in.who;
    }
    (x.what == trace_event::opened ? link->opened_us : link->closed_us)
      = x.at_us;
  });
  // The record of a close can be dropped before that of the login.
  for (auto& x : links)
    if (x.closed_us == 0 && x.opened_us < from.exact_since_us
        && !holds(what.open, x.to))
      x.closed_us = from.exact_since_us;
}

handover* receipt::find(connection_id who) {
  auto i = std::find_if(links.begin(), links.end(),
                        [who](auto& x) { return x.to == who; });
  return i == links.end() ? nullptr : &*i;
}

void receipt::read(const trace& x, const receipt_question& what,
                   std::uint64_t user) {
  switch (x.what) {
  case trace_event::pushed:
    return read_push(x, what.id);
  case trace_event::push_full:
    push_full = push_full || holds(x.words, what.id);
    return;
  case trace_event::acked:
  case trace_event::resent:
  case trace_event::too_slow:
    return read_link(x, what.id);
  case trace_event::joined:
  case trace_event::left:
  case trace_event::reset:
    return read_list(x, what, user);
  case trace_event::gap:
    complete = complete && x.at_us < what.sent_us;
    return;
  default:
    return;
  }
}

void receipt::read_push(const trace& x, message_id id) {
  if (!holds(x.words.subspan(1, x.words[0] & 0xffff), id))
    return;
  push_trace in{x};
  pushed = true;
  first(pushed_us, in.since_us);
  for (auto& one : in.to)
    if (auto* link = find(one.to)) {
      link->pushed = true;
      link->how = one.how;
      link->pushed_us = in.since_us;
    }
}

void receipt::read_link(const trace& x, message_id id) {
  auto* link = find(x.words[0]);
  if (link == nullptr)
    return;
  if (x.what == trace_event::too_slow) {
    link->too_slow = true;
  } else if (x.what == trace_event::acked) {
    if (holds(x.words.subspan(1), id))
      first(link->acked_us, x.at_us);
  } else if (x.words[1] == id) {
    link->resent = std::max(link->resent, static_cast<unsigned>(x.words[2]));
    link->resent_us = std::max(link->resent_us, x.at_us);
  }
}

void receipt::read_list(const trace& x, const receipt_question& what,
                        std::uint64_t user) {
  const list_trace in{x};
  const auto is_later
    = what.seq != 0 ? in.last_seq >= what.seq : in.time > what.sent_ms;
  if (in.channel_hash != what.channel_hash || !is_later
      || (first_change != change::none && change_index <= in.index))
    return;
  if (x.what == trace_event::reset)
    first_change = change::reset;
  else if (holds(in.user_hashes, user))
    first_change
      = x.what == trace_event::joined ? change::joined : change::left;
  else
    return;
  change_index = in.index;
}

} // namespace jindou::actors::inspection
