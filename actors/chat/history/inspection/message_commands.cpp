#include "actors/chat/history/inspection/message_commands.hpp"

#include "actors/basics/log.hpp"
#include "actors/chat/history/inspection/message_tables.hpp"
#include "actors/chat/streams/inspection/stream_facts.hpp"
#include "actors/chat/threads/presses.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/port/survey.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/chat/history/change_author_row.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/options.hpp"
#include "messages/system/numbers.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// A command about the channel in its first argument.
using channel_task = waiting<table> (*)(shell_call&, const channel_key&);

table with_stale_fact(const shell_call& call, table x) {
  add_stale_fact(x, call.stale());
  return x;
}

waiting<result<history>> read_with_deleted(shell_call& call,
                                           history_range range) {
  range.with_deleted = true;
  return read_applied(call, std::move(range));
}

/// The first facts of a response, and the message or its tombstone if there is
/// one.
struct named_message {
  table facts;
  std::optional<stored_message> found = {};
  /// It is set for a streamed message that is not deleted.
  std::optional<streamed_answer> streamed = {};
};

/// Reads the message in the second argument.
/// Errors: the response of the command.
waiting<result<named_message, table>>
read_named_message(shell_call& call, const channel_key& channel) {
  const auto seq
    = parse_number<std::uint64_t>(call.asked.arguments[1]).value_or(0);
  if (seq == 0 || seq > INT64_MAX)
    co_return ended(outcome::usage, "SEQ must be a sequence number from 1 on");
  const history_range range{channel, seq, seq, 1};
  CO_TRY_READ(x, co_await read_with_deleted(call, range));
  named_message res{state_table(channel, seq, x)};
  if (x.messages.empty())
    co_return res;
  res.found = x.messages.front();
  if (res.found->deleted || !search::has_streams(res.found->body))
    co_return res;
  fetch_streams query{
    channel, {std::string{res.found->body.client_msg_no}}, {}, {seq}};
  CO_TRY_READ(streams, co_await call.read(std::move(query)));
  res.streamed.emplace(std::move(streams.front()));
  co_return res;
}

// -- history ------------------------------------------------------------------

waiting<table> run_history(shell_call& call, const channel_key& channel) {
  const auto& asked = call.asked;
  history_range range{channel};
  range.limit = static_cast<std::uint32_t>(asked.limit + 1);
  range.last = static_cast<message_seq>(asked.number("before", 1) - 1);
  if (asked.options.contains("after")) {
    if (range.last != 0)
      co_return ended(outcome::usage, "give either --before or --after");
    range.first = static_cast<message_seq>(asked.number("after", 0)) + 1;
    range.which = history_range::order::oldest;
  }
  for (;; range.limit = (range.limit / 4) + 2) {
    const auto x = co_await read_with_deleted(call, range);
    if (x)
      co_return with_stale_fact(call, history_table(range, *x));
    if (x.error() != errc::too_large || range.limit <= 2)
      co_return failed_read(x.error());
  }
}

// -- message ------------------------------------------------------------------

table local_stages(const node_parts& of, const channel_key& channel,
                   message_id id) {
  return stages_table(of.node, timeline_of(of.traces->look(), channel, id),
                      clock_pair::read());
}

waiting<std::vector<node_answer>>
stages_on_all_nodes(shell_call& call, const channel_key& channel,
                    const stored_message& x) {
  const auto& of = call.of;
  const auto id = x.body.message_id;
  if (!of.relay || call.asked.relayed)
    co_return std::vector{node_answer{of.node, local_stages(of, channel, id)}};
  const auto line = "message " + quoted_word(spell(actor_name{channel})) + " "
                    + std::to_string(x.seq) + " --trace " + std::to_string(id);
  call.renew_deadline(); // A survey always ends well before it.
  const auto answers = call.expect<std::vector<node_answer>>();
  survey(of, call.asked.later, same_line(current_members(of), line),
         answers.receiver());
  co_return *co_await answers.one();
}

/// Both facts are empty for a message that is not pinned.
waiting<errc> add_pin_facts(shell_call& call, const channel_key& channel,
                            message_seq seq, table& to) {
  using keyed::pin_row;
  CO_TRY(found, co_await call.find<pin_row>(channel, seq));
  const auto pin = found.value_or(pin_row{});
  to.facts.push_back({"pinned", unless_zero(pin.time), kind::time});
  to.facts.push_back({"pinned_by", pin.uid});
  co_return errc::none;
}

/// Both facts are empty for a message that nobody has changed.
waiting<errc> add_change_facts(shell_call& call, const channel_key& channel,
                               const stored_message& x, table& to) {
  using keyed::change_author_row;
  CO_TRY(authors, co_await call.list(
                    keyed::rows_with<change_author_row>(channel, x.seq)));
  const auto by = keyed::author_of_change(x, authors);
  to.facts.push_back(
    {"changed_by", std::string{keyed::name_of_changer(by.kind)}});
  to.facts.push_back({"operator_uid", by.uid});
  co_return errc::none;
}

/// Adds nothing for a message that is no press. The id and the label of the
/// button are left out, because they are part of a payload.
waiting<errc> add_press_facts(shell_call& call, const channel_key& channel,
                              const stored_message& x, table& to) {
  const auto since_join = is_since_join(*call.of.config);
  CO_TRY(press, co_await check_stored_press(call, channel, x, since_join));
  if (!press)
    co_return errc::none;
  const auto state = result_name(press->verdict);
  const auto has_other_text = press->counts && press->text_changed;
  to.facts.push_back({"press", std::string{state}});
  to.facts.push_back(
    {"press_cause", std::string{name_of_verdict(press->verdict)}});
  to.facts.push_back({"press_counts", press->counts ? "yes" : "no"});
  to.facts.push_back(
    {"press_card", unless_zero(press->card.seq), kind::number});
  to.facts.push_back({"press_first", unless_zero(press->first), kind::number});
  to.facts.push_back({"press_text_changed", has_other_text ? "yes" : "no"});
  to.notes.push_back("The press was " + std::string{state} + ". "
                     + std::string{cause_text(press->verdict)});
  if (is_valid(press->verdict) && !press->counts)
    to.notes.emplace_back("It no longer counts, because the back end has "
                          "closed or changed the card since.");
  co_return errc::none;
}

waiting<table> run_message(shell_call& call, const channel_key& channel) {
  if (const auto trace = call.asked.options.find("trace");
      trace != call.asked.options.end()) {
    const auto id = parse_number<std::uint64_t>(trace->second).value_or(0);
    if (id == 0)
      co_return ended(outcome::usage, "--trace must be a message id");
    co_return local_stages(call.of, channel, id);
  }
  CO_TRY(x, co_await read_named_message(call, channel));
  if (const auto& found = x.found) {
    add_metadata(x.facts, *found);
    if (x.streamed)
      x.streamed->add_state(x.facts, 0);
    auto e = co_await add_pin_facts(call, channel, found->seq, x.facts);
    if (e == errc::none)
      e = co_await add_change_facts(call, channel, *found, x.facts);
    if (e == errc::none)
      e = co_await add_press_facts(call, channel, *found, x.facts);
    if (e != errc::none)
      co_return failed_read(e);
    add_stages(x.facts, co_await stages_on_all_nodes(call, channel, *found));
  }
  co_return with_stale_fact(call, std::move(x.facts));
}

// -- payload ------------------------------------------------------------------

/// Uses a copy of the logger, so that no log level can suppress the line.
void note_payload_read(const shell_call& call, const channel_key& channel,
                       message_seq seq) {
  const auto to = log().clone(log().name());
  to->set_level(spdlog::level::info);
  to->info("[payload-read] {} has read the payload of message {} in channel {}",
           call.asked.who, seq, spell(channel));
  call.of.stats->add(counter::shell_payload_reads);
}

table without_payload(const shell_call& call, const channel_key& channel,
                      table res, const char* state) {
  res.facts
    = {{"channel", spell(channel)},
       {"seq",
        unless_zero(
          parse_number<std::uint64_t>(call.asked.arguments[1]).value_or(0)),
        kind::number},
       {"state", state}};
  return with_stale_fact(call, std::move(res));
}

/// A large payload leaves this much for the beginning of a streamed text. The
/// response then still fits the shell's limit.
constexpr std::size_t streamed_part_bytes_min = 16 << 10;

/// Adds the part that `--stream` and `--offset` choose.
/// Errors: returns what is wrong with these options, or else an empty text.
std::string_view add_content(named_message& x, const stored_message& found,
                             const request& asked) {
  const auto offset = static_cast<std::size_t>(asked.number("offset", 0));
  const auto number = static_cast<std::size_t>(asked.number("stream", 0));
  if (number != 0) {
    if (!x.streamed || number > x.streamed->count())
      return "the message has no such stream";
    x.streamed->add_state(x.facts, number - 1);
    if (!x.streamed->add_text(x.facts, number - 1, offset, payload_part_bytes))
      return "--offset is after the end of the stream";
    return {};
  }
  const auto size = found.body.payload.size();
  if (offset > size)
    return "--offset is after the end of the payload";
  add_payload(x.facts, found, offset);
  if (x.streamed) {
    const auto left = payload_part_bytes - std::min(size, payload_part_bytes);
    x.streamed->add_state(x.facts, 0);
    x.streamed->add_text(x.facts, 0, 0,
                         std::max(left, streamed_part_bytes_min));
  }
  return {};
}

waiting<table> run_payload(shell_call& call, const channel_key& channel) {
  if (!call.of.config->inspection.payloads_on)
    co_return without_payload(
      call, channel,
      ended(outcome::refused,
            "payloads are not shown, because inspection.payloads-on is false"),
      "off");
  CO_TRY(x, co_await read_named_message(call, channel));
  if (call.stale())
    co_return without_payload(
      call, channel,
      ended(outcome::failed, "the payload is not shown, because another node "
                             "may have deleted the message"),
      "unavailable");
  if (const auto& found = x.found; found && !found->deleted) {
    if (const auto why = add_content(x, *found, call.asked); !why.empty())
      co_return ended(outcome::usage, std::string{why});
    note_payload_read(call, channel, found->seq);
  }
  co_return with_stale_fact(call, std::move(x.facts));
}

waiting<table> run_in_channel(channel_task task, shell_call& call) {
  const auto channel = read_channel_name(call.asked.arguments[0]);
  if (!channel)
    co_return ended(outcome::usage, channel.error());
  co_return co_await task(call, *channel);
}

shell_command message_command(const node_parts& of, std::string_view name,
                              channel_task task) {
  shell_command res;
  res.name = name;
  res.usage = "ID/TYPE SEQ";
  res.arguments_min = res.arguments_max = 2;
  res.run = as_call(of, std::bind_front(run_in_channel, task));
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
  one.sentence = "Show a stored message, the state of its stream or press, and "
                 "the time of each stage on all nodes";
  one.example = "message g1/2 120";
  one.limit = rows_max;
  one.options = {{"trace", type::text, 1, 20,
                  "Show only this node's stages of the message with this id. "
                  "Cluster members set it for each other"}};
  to.add(std::move(one));
  auto payload = message_command(of, "payload", run_payload);
  payload.needs = role::operate;
  payload.sentence = "Show the payload of a stored message and the text of a "
                     "streamed answer, and log the read";
  payload.example = "payload g1/2 120";
  payload.options = {{"offset", type::number, 0, INT32_MAX,
                      "Begin at this byte of the payload, or of the stream"},
                     {"stream", type::number, 1, streams_per_message_max,
                      "Show only the stream with this number"}};
  to.add(std::move(payload));
}

} // namespace jindou::actors::inspection
