#include "actors/inspection/trace_queries/why_table.hpp"

#include "actors/basics/moderation/send_rules.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/sessions/session_events.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

constexpr std::pair<std::string_view, std::string_view> missing_evidence[]{
  {"traces", "The traces of at least one node do not cover this message."},
  {"silent", "A node does not respond, and it may know more."},
  {"stale", "A node lags, or cannot read this part of its store."},
  {"members", "The receivers at the time of the message are no longer known."},
  {"imported", "The message was imported, so its delivery was not traced."},
  {"not_found", "The message was not found. Its name may be wrong, or it was "
                "rejected, deleted or not stored and has left no record."},
  {"one_node", "Other nodes may know more. Repeat the command without --node."},
};

struct cause_row {
  std::string_view name;
  std::string_view why = {};
  std::string_view chinese_why = {};
};

constexpr cause_row cause_rows[]{
#define JINDOU_CAUSES(heading, form)
#define JINDOU_CAUSE(name, title, title_zh, advice, advice_zh, ...)            \
  {name, __VA_ARGS__},
#define JINDOU_RULE(id, ...) JINDOU_CAUSE(__VA_ARGS__)
#include "messages/basics/causes.def"
#undef JINDOU_RULE
#undef JINDOU_CAUSE
#undef JINDOU_CAUSES
};

std::string rejection_sentence(const message_trace& x, const std::string& by) {
  const auto name = cause_of_ruling({x.verdict, x.cause});
  for (const auto& row : cause_rows)
    if (row.name == name && !row.why.empty())
      return std::string{row.why};
  if (const auto text = moderation::rejection_text(x.verdict); !text.empty())
    return std::string{text};
  const auto where = by == "log" ? "the Raft log" : "the " + by + " actor";
  switch (x.verdict) {
  case errc::busy:
    return "The queue of " + where + " was full.";
  case errc::unavailable:
    if (by == "log")
      return "The Raft log did not accept the message.";
    return "The message was not processed in time by " + where
           + ", or a service that it needs was unavailable.";
  default:
    return "The message was rejected by " + where + ": "
           + std::string{to_string(x.verdict)};
  }
}

void explain_rejection(table& to, const message_trace& x) {
  std::string by = x.end_of(stage::permission) != 0 ? "channel" : "user";
  if (x.end_of(stage::channel_queue) != 0)
    by = "log";
  to.facts.push_back({"reason", std::string{to_string(x.verdict)}});
  to.facts.push_back({"rejected_by", by});
  to.facts.push_back(
    {"cause", std::string{cause_of_ruling({x.verdict, x.cause})}});
  to.notes.push_back(rejection_sentence(x, by));
}

std::string_view what_is_missing(const why_facts& x) {
  if (x.kept && (x.kept->flags & command::append_flags::imported) != 0)
    return "imported";
  if (x.at && !x.at->complete)
    return "traces";
  if (x.stale)
    return "stale";
  if (!x.at)
    return "not_found";
  return was_receiver(x).has_value() ? "traces" : "members";
}

const char* subject_of_answer(const why_facts& x) {
  if (x.gone || (!x.at && !x.way))
    return "message";
  return x.at ? "receiver" : "sender";
}

void name_message(table& to, const why_facts& x, const clock_pair& now) {
  auto add = [&](const char* name, std::string text, kind is = kind::text) {
    if (!text.empty())
      to.facts.push_back({name, std::move(text), is});
  };
  auto text_of = [](auto n) { return n == 0 ? "" : std::to_string(n); };
  auto add_all = [&](const auto& message, auto sent_ms) {
    add("from", message.from_uid);
    add("seq", text_of(message.seq));
    add("message_id", text_of(message.id));
    add("number", message.client_msg_no);
    add("sent", text_of(sent_ms), kind::time);
  };
  // The traces can still have names that were erased from the store.
  if (x.kept)
    add_all(*x.kept, x.kept->sent_ms);
  else if (x.way)
    add_all(*x.way, now.wall_ms_of(x.way->began_us));
}

void add_links(table& to, const why_facts& of, const clock_pair& now) {
  to.columns = {{"connection"},
                {"answer"},
                {"at", kind::time},
                {"tries", kind::number},
                {"open"}};
  for (auto& x : of.at->links) {
    auto why = cause_at(x, of);
    if (!why)
      continue;
    auto at_us = std::max({x.pushed_us, x.written_us, x.resent_us});
    if (x.acked_us != 0 || x.closed_us != 0)
      at_us = x.acked_us != 0 ? x.acked_us : x.closed_us;
    to.rows.push_back(
      {std::to_string(x.to), std::string{to_string(*why)},
       at_us == 0 ? std::string{} : std::to_string(now.wall_ms_of(at_us)),
       x.pushed ? std::to_string(1 + x.resent) : std::string{},
       x.closed_us == 0 ? "yes" : "no"});
  }
}

} // namespace

table why_table(const why_facts& x, const std::string& uid,
                const channel_key& channel, const clock_pair& now) {
  const auto why = cause_of(x);
  table res;
  res.facts = {{"answer", std::string{to_string(why)}},
               {"user", uid},
               {"channel", spell(channel)}};
  name_message(res, x, now);
  res.facts.push_back({"about", subject_of_answer(x)});
  if (why == cause::refused)
    explain_rejection(res, *x.way);
  if (why == cause::not_remembered)
    withdraw_answer(res, what_is_missing(x));
  if (x.user && x.user->banned)
    res.facts.push_back({"ban", "yes"});
  if (x.at)
    add_links(res, x, now);
  return res;
}

void withdraw_answer(table& to, std::string_view because) {
  for (auto& x : to.facts)
    if (x.name == "answer")
      x.text = to_string(cause::not_remembered);
  to.facts.push_back({"unknown_because", std::string{because}});
  for (const auto& [word, sentence] : missing_evidence)
    if (word == because)
      to.notes.emplace(to.notes.begin(), sentence);
}

} // namespace jindou::actors::inspection
