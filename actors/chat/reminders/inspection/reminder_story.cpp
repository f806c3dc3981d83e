#include "actors/chat/reminders/inspection/reminder_story.hpp"

#include "actors/chat/push/inspection/push_story.hpp"
#include "actors/chat/push/inspection/stored_causes.hpp"
#include "actors/chat/reminders/service/reminder_services.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/user_events/event_commands.hpp"
#include "messages/system/numbers.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// The other causes have the sentence of a push.
constexpr std::pair<std::string_view, std::string_view> reminder_sentences[]{
  {"sent", "The back end has accepted the request."},
  {"dropped", "The back end has accepted no attempt for 3 days."},
  {"waiting", "The message has not been unread for webhook.unread-delay yet, "
              "or another request for the user is not accepted yet."},
  {reminders::withheld_cause,
   "A message of the chat's last reminder is still unread. The next one comes "
   "a day after that, with a first mention, or with the first message of a "
   "user after those of the back end."},
  {"overflow", "The user has 1,000 other chats that wait or were reported "
               "within a day."},
  {"not_pushable", "Only a message with redDot in a chat causes a reminder. "
                   "Commands, imports and the system lines of groups do not."},
  {"large_group", "The group has more than push.members-max members, and the "
                  "user is not mentioned by uid."},
  {"no_record", "The message is very new, its stream has not ended, it is "
                "older than the webhook, or no node "
                "remembers it."},
};

struct reminder_answer {
  /// One of sent, skipped, failed, waiting and unknown.
  std::string result;
  std::string cause;
  /// The time of the event, or of the next check. Units: ms since 1970.
  std::string at = {};
  std::string reason = {};
};

table with_answer(table to, const reminder_answer& x) {
  const auto* own = std::ranges::find(reminder_sentences, x.cause,
                                      [](const auto& y) { return y.first; });
  to.facts.push_back({"reminder", x.result});
  to.facts.push_back({"reminder_cause", x.cause});
  if (!x.at.empty())
    to.facts.push_back({"reminder_at", x.at, kind::time});
  to.notes.push_back("Reminder: "
                     + (own == std::end(reminder_sentences)
                          ? push_sentence_of(x.cause)
                          : std::string{own->second})
                     + (x.reason.empty() ? "" : " (" + x.reason + ')'));
  return to;
}

/// The range of a request can include a message that the rules have left out.
/// So a skip of this very message counts most, and then an accepted request.
/// Shape: the newest of `events` is first.
std::optional<reminder_answer> answer_in(const table& events,
                                         const asked_message& x) {
  std::optional<reminder_answer> res;
  for (const auto& row : events.rows) {
    const auto cell = [&](auto name) { return cell_in(events, row, name); };
    const auto last = parse_number<std::uint64_t>(cell("seq")).value_or(0);
    if (cell("channel") != spell(x.channel) || last < x.seq
        || parse_number<std::uint64_t>(cell("first_seq")).value_or(0) > x.seq)
      continue;
    const std::string event = cell("event");
    reminder_answer one{event.substr(event.find('_') + 1), cell("cause"),
                        cell("at"), cell("reason")};
    if (last == x.seq && one.result == "skipped"
        && one.cause != reminders::withheld_cause && one.cause != "read")
      return one;
    if (!res || (one.result == "sent" && res->result != "sent"))
      res = std::move(one);
  }
  return res;
}

/// `row` is empty if the store has none.
reminder_answer answer_in_row(const keyed::reminder_row& row, message_seq seq,
                              message_seq read_to) {
  const reminders::chat_reminder chat{row};
  const auto is_covered = !row.uid.empty() && seq >= row.first_seq;
  if (is_covered && seq == row.reported_seq)
    return {"sent", "sent", std::to_string(row.reported_ms)};
  if (seq <= read_to && !chat.knows(seq))
    return {"skipped", "read"};
  if (!is_covered || seq < row.reported_seq)
    return {"unknown", "no_record"};
  const auto at = std::to_string(row.due_ms);
  if (seq <= row.request_seq)
    return {"failed", "retried", at};
  if (read_to < row.reported_seq && !(chat.yields_to(false) && chat.knows(seq)))
    return {"skipped", std::string{reminders::withheld_cause}, at};
  return {"waiting", "waiting", at};
}

/// The row outlives a restart, which the events do not.
waiting<reminder_answer> stored_answer(shell_call& call, asked_message x) {
  using keyed::reminder_row;
  const auto found = co_await call.find<reminder_row>(x.uid, x.channel);
  fetch_push_facts query;
  query.questions.push_back({x.uid, x.channel});
  const auto facts = co_await call.read(std::move(query));
  const std::string cause{co_await cause_in_store(call, x, false)};
  if (!found || !facts || facts->front().error != errc::none)
    co_return reminder_answer{"unknown", "unavailable"};
  const auto row = found->value_or(reminder_row{});
  const reminders::chat_reminder chat{row};
  // A mention of all can be noted also in a large group.
  if (!cause.empty() && (cause != "large_group" || !chat.knows(x.seq)))
    co_return reminder_answer{"skipped", cause};
  co_return answer_in_row(row, x.seq, facts->front().read_to);
}

bool sends_reminders(const node_parts& of) {
  return of.watching
         && std::ranges::count(of.watching->webhooks(),
                               name_of(webhooks::hook::unread),
                               &webhook_state::name)
              != 0;
}

} // namespace

waiting<table> with_reminder(shell_call& call, table res) {
  const auto x = asked_message_of(call.asked, res);
  if (!x || !sends_reminders(call.of))
    co_return res;
  if (const auto cause = co_await cause_in_message(call, *x); !cause.empty())
    co_return with_answer(std::move(res), {"skipped", std::string{cause}});
  request query;
  query.arguments = {"user:" + x->uid};
  query.options["event"] = "reminder";
  query.limit = rows_max;
  auto answer = answer_in(co_await read_events(call, query), *x);
  if (!answer)
    answer = co_await stored_answer(call, *x);
  co_return with_answer(std::move(res), *answer);
}

} // namespace jindou::actors::inspection
