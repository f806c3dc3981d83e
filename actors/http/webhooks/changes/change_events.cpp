#include "actors/http/webhooks/changes/change_events.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/reports/api/report_json.hpp"
#include "actors/chat/reports/report_rows.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/notes_json.hpp"
#include "messages/chat/history/change_author_row.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "messages/text/visible_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// Names the sender and the channel as `msg.notify` does by default.
void name_changed_message(http::json_object& out, const channel_key& channel,
                          const stored_message& x) {
  auto from = http::shown_sender(x);
  out.number("message_id", x.body.message_id)
    .text("message_idstr", std::to_string(x.body.message_id))
    .number("message_seq", x.seq)
    .text("from_uid", from)
    .text("channel_id", http::shown_channel_id(channel, from))
    .number("channel_type", channel.type)
    .number("timestamp", x.time / 1'000);
}

std::string change_json(const message_change& x) {
  const auto& body = x.message.body;
  http::json_object out;
  name_changed_message(out, x.channel, x.message);
  out.text("version", std::to_string(x.message.version))
    .number("updated_at_ms", x.message.updated);
  add_notes_of(out, x.channel.type, x.channel.id);
  if (x.by.kind != command::changer::unknown)
    out.text("changed_by", keyed::name_of_changer(x.by.kind));
  if (!x.by.uid.empty())
    out.text("operator_uid", x.by.uid);
  if (!x.message.deleted)
    out.text("client_msg_no", body.client_msg_no)
      .base64("payload", body.payload);
  return out.end();
}

std::string describe_change(const message_change& x) {
  return fmt::format("message {} (channel {}/{}, seq {})",
                     x.message.body.message_id, visible(x.channel.id),
                     unsigned{x.channel.type}, x.message.seq);
}

change_event event_of_channel(const channel_event& x) {
  const auto& head = x.head;
  http::json_object out;
  out.text("channel_id", head.channel.id)
    .number("channel_type", head.channel.type)
    .text("action", head.kind)
    .text("operator_uid", head.operator_uid)
    .array("uids", x.uids, http::json_text)
    .text("version", std::to_string(head.event))
    .number("updated_at_ms", head.time);
  if (head.kind == "role_changed")
    out.number("role", static_cast<unsigned>(head.role));
  return {head.event, head.time, out.end(),
          fmt::format("channel {}/{} ({})", visible(head.channel.id),
                      unsigned{head.channel.type}, head.kind),
          head.channel};
}

waiting<result<change_event_page>> read_channel_events(node_call& call,
                                                       change_range range) {
  fetch_channel_events query{range.group, range.after, range.limit, {}};
  CO_TRY(page, co_await call.read_local(std::move(query)));
  change_event_page res{{}, page.passed, page.latest};
  for (const auto& x : page.events)
    res.events.push_back(event_of_channel(x));
  co_return res;
}

waiting<result<change_event_page>> read_report_events(node_call& call,
                                                      change_range range) {
  const auto limit = std::min(range.limit, fetch_report_list::rows_max);
  fetch_report_list query{
    range.group, {keyed::report_list::events, range.after + 1}, limit, {}};
  CO_TRY(page, co_await call.read_local(std::move(query)));
  const auto latest = last_change_of(page.applied);
  change_event_page res{
    {}, page.rows.size() < limit ? latest : page.rows.back().position, latest};
  for (const auto& x : page.rows) {
    fetch_report one{range.group, x.id, false, {}};
    CO_TRY(found, co_await call.read_local(std::move(one)));
    if (auto& stored = found) {
      const auto shown = report_from(*std::move(stored), false);
      res.events.push_back({x.position,
                            shown.opened,
                            http::report_entry_json(shown),
                            "report " + x.id,
                            {0, x.id}});
    }
  }
  co_return res;
}

change_event event_of_poll(const keyed::poll_row& x) {
  http::json_object out;
  out.text("channel_id", x.channel.id)
    .number("channel_type", x.channel.type)
    .text("message_idstr", std::to_string(x.message_id))
    .number("message_seq", x.seq)
    .json("counts", votes_json(x))
    .number("voters", x.voters)
    .number("closed_at_ms", x.closed_at);
  add_notes_of(out, x.channel.type, x.channel.id);
  return {x.close_event, x.closed_at, out.end(),
          fmt::format("poll {}", x.message_id), x.channel};
}

waiting<result<change_event_page>> read_poll_events(node_call& call,
                                                    change_range range) {
  fetch_polls query{range.group, true, range.after, range.limit};
  CO_TRY(page, co_await call.read_local(std::move(query)));
  const auto latest = last_change_of(page.applied);
  change_event_page res{{}, page.full_at != 0 ? page.full_at : latest, latest};
  for (const auto& x : page.polls)
    res.events.push_back(event_of_poll(x));
  co_return res;
}

std::string_view cause_of_end(const stream_state& x) {
  if (x.is_stopped())
    return "stop";
  return x.has_timed_out() ? "timeout" : "back_end";
}

change_event event_of_answer(const listed_answer& x, const stream_state& end) {
  const auto& row = x.row;
  const auto* shown = shown_among(x.streams);
  http::json_object out;
  name_changed_message(out, row.channel, x.message);
  out.text("client_msg_no", x.message.body.client_msg_no)
    .base64("payload", x.message.body.payload)
    .text("status", name_of(end.status))
    .text("cause", cause_of_end(end))
    .text("text", shown != nullptr ? search::text_of_stream(*shown) : "")
    .number("finished_at_ms", row.time);
  if (!end.error.empty() && !end.has_had_private_event())
    out.text("error", end.error);
  add_notes_of(out, row.channel.type, row.channel.id);
  return {row.position, row.time, out.end(),
          describe_change({row.position, row.channel, x.message}), row.channel};
}

waiting<result<change_event_page>> read_answer_events(node_call& call,
                                                      change_range range) {
  fetch_answers query{range.group, true, range.after, UINT64_MAX, range.limit};
  CO_TRY(page, co_await call.read_local(std::move(query)));
  const auto latest = last_change_of(page.applied);
  change_event_page res{{}, page.full_at != 0 ? page.full_at : latest, latest};
  for (const auto& x : page.answers)
    if (const auto* end = ending_among(x.streams))
      res.events.push_back(event_of_answer(x, *end));
  co_return res;
}

} // namespace

waiting<result<change_event_page>>
read_change_events(node_call call, hook which, change_range range) {
  if (which == hook::channel_changed)
    co_return co_await read_channel_events(call, range);
  if (which == hook::report_created)
    co_return co_await read_report_events(call, range);
  if (which == hook::poll_closed)
    co_return co_await read_poll_events(call, range);
  if (which == hook::finished)
    co_return co_await read_answer_events(call, range);
  fetch_revisions query{{}, range.after, range.limit, {}, range.group};
  CO_TRY(page, co_await call.read_local(std::move(query)));
  change_event_page res{{}, page.passed, page.latest};
  // A message with version 0 has only lost a quote.
  for (const auto& x : page.changes)
    if (x.message.deleted == (which == hook::deleted) && x.message.version != 0)
      res.events.push_back({x.change, x.message.updated, change_json(x),
                            describe_change(x), x.channel});
  co_return res;
}

} // namespace jindou::actors::webhooks
