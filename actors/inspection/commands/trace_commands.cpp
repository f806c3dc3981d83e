#include "actors/inspection/commands/trace_commands.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/inquiry.hpp"
#include "actors/inspection/trace_queries/slow.hpp"
#include "actors/inspection/trace_queries/tap.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

constexpr std::int64_t second_ns = 1'000'000'000;

/// The `slow` command lists only messages from this most recent period (ten
/// minutes).
constexpr auto slow_time = 10min;

/// The `tap` command shows only trace events that are at least this old. An
/// event can become visible shortly after its timestamp, and could otherwise be
/// missed.
constexpr std::int64_t settled_us = 50'000;

std::string since_in_words(const trace_memory::view& x, const clock_pair& now,
                           std::int64_t wanted_us) {
  auto since = std::max(x.exact_since_us, wanted_us);
  return fmt::format("The list covers the messages of the last {} s.",
                     (now.steady_us - since) / 1'000'000);
}

// -- slow ---------------------------------------------------------------------

/// Returns the number of rows for `slow`, or nullopt if the argument is
/// invalid. `slow 50` means the same as `slow --limit 50`.
std::optional<std::size_t> rows_wanted(const request& x) {
  if (x.arguments.empty())
    return x.options.contains("limit") ? x.limit : 20;
  const auto n = parse_number<std::size_t>(x.arguments.front()).value_or(0);
  if (n == 0 || n > rows_max)
    return std::nullopt;
  return n;
}

void answer_slow(const node_parts& of, const request& x,
                 const reply_ptr<table>& answer) {
  auto rows = rows_wanted(x);
  if (!rows)
    return answer->answer(
      ended(outcome::usage, "the number of rows must be from 1 to 1000"));
  auto now = clock_pair::read();
  auto seen = of.traces->look();
  auto since = std::max(seen.exact_since_us,
                        now.steady_us - x.time("since", slow_time) / 1us);
  message_traces all{seen, since, [](auto&) { return true; }};
  const auto events = of.traces->streams().find(
    [since](const stream_trace& one) { return one.began_us >= since; });
  auto listed = all.slowest(*rows, now.steady_us);
  std::ranges::transform(events, std::back_inserter(listed), stages_of);
  auto res = slowest(listed, *rows, now);
  res.total = all.size() + events.size();
  res.notes.push_back(since_in_words(seen, now, since));
  answer->answer(std::move(res));
}

// -- tap ----------------------------------------------------------------------

/// In a cluster, `tap` follows this many of a channel's newest stored messages
/// on the nodes where they were not sent.
constexpr std::uint32_t tapped_stored_max = 200;

table tapped_table(const node_parts& of, const request& x,
                   const tap_question& what) {
  auto now = clock_pair::read();
  auto time = x.time("for", tap_time_default);
  auto left = static_cast<std::size_t>(x.number("max", tap_events_default));
  tapped found{of.traces->look(), what};
  found.add_stream_events(of.traces->streams());
  auto res = rows_of(found.all(), std::min(left, rows_max), now);
  left -= res.rows.size();
  auto passed = std::chrono::microseconds{what.until_us - what.after_us};
  auto rest
    = std::chrono::duration_cast<std::chrono::milliseconds>(time - passed);
  if (left > 0 && rest > 0ms)
    res.next = fmt::format("tap {} --for {}ms --max {} --after {}",
                           quoted_word(x.arguments[0]), rest.count(), left,
                           what.until_us);
  return res;
}

/// Runs `tap` after a delay of 250 ms. The shell polls for new events in a
/// loop, and the delay limits its request rate.
waiting<table> run_tap(shell_call& call) {
  const auto& of = call.of;
  const auto& x = call.asked;
  auto name = read_actor_name(x.arguments[0]);
  if (!name)
    co_return ended(outcome::usage, name.error());
  co_await call.pause(250ms);
  auto until = clock_pair::read().steady_us - settled_us;
  auto after = x.number("after", 0);
  tap_question what{*std::move(name), {}, after == 0 ? until : after, until};
  auto* user = std::get_if<user_name>(&what.of);
  if (user != nullptr) {
    std::vector<session_ptr> sessions;
    of.sessions->append_sessions(user->uid, sessions);
    what.open.reserve(sessions.size());
    for (auto& one : sessions)
      what.open.push_back(one->id());
  }
  if (user == nullptr && of.relay) {
    const history_request query{
      {std::get<channel_key>(what.of), 1, 0, tapped_stored_max}, {}};
    if (const auto found = co_await call.read_local(query))
      for (const auto& one : found->messages)
        what.stored.push_back(one.body.message_id);
  }
  co_return tapped_table(of, x, what);
}

constexpr std::string_view any_actor = "user:ID|channel:ID/TYPE";

shell_command make(std::string_view name, std::string_view sentence,
                   std::string_view example, decltype(shell_command::run) run) {
  shell_command x;
  x.name = name;
  x.sentence = sentence;
  x.example = example;
  x.run = std::move(run);
  return x;
}

} // namespace

void add_trace_commands(registry& to, const node_parts& of) {
  auto slow = make("slow",
                   "List the slowest messages of the last ten minutes, with "
                   "the time of each stage",
                   "slow 20", std::bind_front(answer_slow, of));
  slow.usage = "[ROWS]";
  slow.arguments_max = 1;
  slow.limit = rows_max;
  slow.options = {{"since", option::type::time, second_ns, slow_time / 1ns,
                   "Cover only this much of the past (default: 10m)"}};
  to.add(std::move(slow));
  auto why = make("why", "Explain why a user did or did not receive a message",
                  "why g1/2 120 u9", as_call(of, run_why));
  why.usage = "CHANNEL SEQ|MESSAGE_ID|CLIENT_MSG_NO UID";
  why.arguments_min = why.arguments_max = 3;
  why.options = {{"accepted", option::type::number, 1, INT64_MAX / 4'000,
                  "The time at which another node has accepted this noPersist "
                  "message. Cluster members set it for each other"}};
  to.add(std::move(why));
  auto tap = make("tap", "Print the events of a user or channel as they happen",
                  "tap user:u1 --for 60s", as_call(of, run_tap));
  tap.usage = any_actor;
  tap.arguments_min = tap.arguments_max = 1;
  tap.limit = rows_max;
  tap.options = {
    {"for", option::type::time, second_ns / 1'000,
     tap_time_max.count() * second_ns, "Stop after this time (default: 60s)"},
    {"max", option::type::number, 1, 100'000,
     "Stop after this many events (default: 500)"},
    {"after", option::type::number, 0, INT64_MAX,
     "Continue from this position. The shell sets it automatically"},
    {"positions", option::type::text, 1, 8'000,
     "Continue from these positions in a cluster. The shell sets it "
     "automatically"}};
  to.add(std::move(tap));
}

} // namespace jindou::actors::inspection
