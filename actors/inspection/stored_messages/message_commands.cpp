#include "actors/inspection/stored_messages/message_commands.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/port/survey.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/stored_messages/message_call.hpp"
#include "actors/inspection/stored_messages/message_tables.hpp"
#include "actors/log.hpp"
#include "messages/basics/hash.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

using message_step = void (*)(const message_call_ptr&);

void reject_message_call(const message_call& call, std::string why) {
  call.answer->answer(ended(outcome::usage, std::move(why)));
}

void read_messages(const message_call& call, history_range range,
                   std::function<void(const result<history>&)> then) {
  auto query = std::make_shared<history_request>();
  query->range = std::move(range);
  query->range.with_deleted = true;
  query->answer = call.expect<history>(std::move(then));
  call.of.fetch_history(std::move(query));
}

void after_channel_barrier(const message_call_ptr& call,
                           std::function<void()> then) {
  after_barrier(call, {hash_of_channel(call->channel.type, call->channel.id)},
                std::move(then));
}

/// Reads the message in the second argument. `then` gets the first facts of the
/// response, and the message or its tombstone if there is one.
void read_named_message(const message_call_ptr& call,
                        void (*then)(const message_call_ptr&, table,
                                     const stored_message*)) {
  const auto seq = decimal_in(call->asked.arguments[1]).value_or(0);
  if (seq == 0 || seq > INT64_MAX)
    return reject_message_call(*call,
                               "SEQ must be a sequence number from 1 on");
  after_channel_barrier(call, [=] {
    read_messages(*call, {call->channel, seq, seq, 1},
                  [=](const result<history>& x) {
                    if (!x)
                      return call->fail(x.error());
                    then(call, state_table(call->channel, seq, *x),
                         x->messages.empty() ? nullptr : x->messages.data());
                  });
  });
}

// -- history ------------------------------------------------------------------

void read_history_page(const message_call_ptr& call,
                       const history_range& range) {
  read_messages(*call, range, [call, range](const result<history>& x) {
    if (x)
      return call->finish(history_table(range, *x));
    if (x.error() != errc::too_large || range.limit <= 2)
      return call->fail(x.error());
    auto fewer = range;
    fewer.limit = (range.limit / 4) + 2;
    read_history_page(call, fewer);
  });
}

void run_history(const message_call_ptr& call) {
  const auto& asked = call->asked;
  history_range range{call->channel};
  range.limit = static_cast<std::uint32_t>(asked.limit + 1);
  range.last = static_cast<message_seq>(asked.number("before", 1) - 1);
  if (asked.options.contains("after")) {
    if (range.last != 0)
      return reject_message_call(*call, "give either --before or --after");
    range.first = static_cast<message_seq>(asked.number("after", 0)) + 1;
    range.which = history_range::order::oldest;
  }
  after_channel_barrier(call, [=] { read_history_page(call, range); });
}

// -- message ------------------------------------------------------------------

table local_stages(const message_call& call, message_id id) {
  return stages_table(call.of.node,
                      timeline_of(call.of.traces->look(), call.channel, id),
                      clock_pair::read());
}

void show_message(const message_call_ptr& call, table res,
                  const stored_message* x) {
  if (x == nullptr)
    return call->finish(std::move(res));
  add_metadata(res, *x);
  auto finish = [call, res](const std::vector<node_answer>& all) {
    auto whole = res;
    add_stages(whole, all);
    call->finish(std::move(whole));
  };
  const auto& of = call->of;
  const auto id = x->body.message_id;
  if (!of.relay || call->asked.relayed)
    return finish({{of.node, local_stages(*call, id)}});
  const auto line = "message " + quoted_word(spell(actor_name{call->channel}))
                    + " " + std::to_string(x->seq) + " --trace "
                    + std::to_string(id);
  survey(of, call->asked.later, same_line(current_members(of), line), finish);
}

void run_message(const message_call_ptr& call) {
  const auto trace = call->asked.options.find("trace");
  if (trace == call->asked.options.end())
    return read_named_message(call, show_message);
  const auto id = decimal_in(trace->second).value_or(0);
  if (id == 0)
    return reject_message_call(*call, "--trace must be a message id");
  call->answer->answer(local_stages(*call, id));
}

// -- payload ------------------------------------------------------------------

/// Uses a copy of the logger, so that no log level can suppress the line.
void note_payload_read(const message_call& call, message_seq seq) {
  const auto to = log().clone(log().name());
  to->set_level(spdlog::level::info);
  to->info("[payload-read] {} has read the payload of message {} in channel {}",
           call.asked.who, seq, spell(call.channel));
  call.of.stats->add(counter::shell_payload_reads);
}

void withhold_payload(const message_call& call, table res, const char* state) {
  res.facts
    = {{"channel", spell(call.channel)},
       {"seq", unless_zero(decimal_in(call.asked.arguments[1]).value_or(0)),
        kind::number},
       {"state", state}};
  call.finish(std::move(res));
}

void show_payload(const message_call_ptr& call, table res,
                  const stored_message* x) {
  if (call->stale)
    return withhold_payload(
      *call,
      ended(outcome::failed, "the payload is not shown, because another node "
                             "may have deleted the message"),
      "unavailable");
  if (x == nullptr || x->deleted)
    return call->finish(std::move(res));
  const auto offset = static_cast<std::size_t>(call->asked.number("offset", 0));
  if (offset > x->body.payload.size())
    return reject_message_call(*call,
                               "--offset is after the end of the payload");
  note_payload_read(*call, x->seq);
  add_payload(res, *x, offset);
  call->finish(std::move(res));
}

void run_payload(const message_call_ptr& call) {
  if (call->of.config->inspection.payloads_on)
    return read_named_message(call, show_payload);
  withhold_payload(*call,
                   ended(outcome::refused, "payloads are not shown, because "
                                           "inspection.payloads-on is false"),
                   "off");
}

shell_command message_command(const node_parts& of, std::string_view name,
                              message_step run) {
  shell_command res;
  res.name = name;
  res.usage = "ID/TYPE SEQ";
  res.arguments_min = res.arguments_max = 2;
  res.run = [of, run](const request& asked, const reply_ptr<table>& answer) {
    auto channel = read_channel_name(asked.arguments[0]);
    if (!channel)
      return answer->answer(ended(outcome::usage, channel.error()));
    run(std::make_shared<message_call>(
      message_call{of, asked, answer, *std::move(channel)}));
  };
  return res;
}

} // namespace

void add_message_commands(registry& to, const node_parts& of) {
  using type = option::type;
  auto page = message_command(of, "history", run_history);
  page.usage = "ID/TYPE";
  page.arguments_min = page.arguments_max = 1;
  page.sentence = "List the messages of a channel, newest first, without their "
                  "payloads";
  page.example = "history g1/2 --before 120";
  page.options = {{"before", type::number, 2, INT64_MAX,
                   "List the messages before this sequence number"},
                  {"after", type::number, 0, INT64_MAX,
                   "List the messages after this sequence number"}};
  to.add(std::move(page));
  auto one = message_command(of, "message", run_message);
  one.sentence
    = "Show a stored message and the time of each stage on all nodes";
  one.example = "message g1/2 120";
  one.limit = rows_max;
  one.options = {{"trace", type::text, 1, 20,
                  "Show only this node's stages of the message with this id. "
                  "Cluster members set it for each other"}};
  to.add(std::move(one));
  auto payload = message_command(of, "payload", run_payload);
  payload.needs = role::operate;
  payload.sentence = "Show the payload of a stored message, and log the read";
  payload.example = "payload g1/2 120";
  payload.options = {{"offset", type::number, 0, INT32_MAX,
                      "Begin at this byte of the payload"}};
  to.add(std::move(payload));
}

} // namespace jindou::actors::inspection
