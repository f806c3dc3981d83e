#include "actors/inspection/commands/trace_commands.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/inquiry.hpp"
#include "actors/inspection/trace_queries/slow.hpp"
#include "actors/inspection/trace_queries/tap.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <atomic>
#include <charconv>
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
  auto& text = x.arguments.front();
  std::size_t n = 0;
  auto end = text.data() + text.size();
  auto [stop, fault] = std::from_chars(text.data(), end, n);
  if (fault != std::errc{} || stop != end || n == 0 || n > rows_max)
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
  auto res = slowest(all.slowest(*rows, now.steady_us), *rows, now);
  res.total = all.size();
  res.notes.push_back(since_in_words(seen, now, since));
  answer->answer(std::move(res));
}

// -- why ----------------------------------------------------------------------

void answer_why(const node_parts& of, const request& x,
                const reply_ptr<table>& answer) {
  auto channel = read_channel_name(x.arguments[0], read_uid(x.arguments[2]));
  if (!channel)
    return answer->answer(ended(outcome::usage, channel.error()));
  std::make_shared<inquiry>(of, *std::move(channel), x, answer)->begin();
}

// -- tap ----------------------------------------------------------------------

/// In a cluster, `tap` follows this many of a channel's newest stored messages
/// on the nodes where they were not sent.
constexpr std::uint32_t tapped_stored_max = 200;

void show_tapped(const node_parts& of, const request& x,
                 const tap_question& what, const reply_ptr<table>& answer) {
  auto now = clock_pair::read();
  auto time = x.time("for", tap_time_default);
  auto left = static_cast<std::size_t>(x.number("max", tap_events_default));
  tapped found{of.traces->look(), what};
  auto res = rows_of(found.all(), std::min(left, rows_max), now);
  left -= res.rows.size();
  auto passed = std::chrono::microseconds{what.until_us - what.after_us};
  auto rest
    = std::chrono::duration_cast<std::chrono::milliseconds>(time - passed);
  if (left > 0 && rest > 0ms)
    res.next = fmt::format("tap {} --for {}ms --max {} --after {}",
                           quoted_word(x.arguments[0]), rest.count(), left,
                           what.until_us);
  answer->answer(std::move(res));
}

/// A `tap` request that waits for the store.
struct waiting_tap {
  tap_question what;
  std::atomic<bool> ready{false};
};

/// Polls for the response of the store, because reading the traces would block
/// a thread of the store for too long.
void show_when_ready(const node_parts& of, const request& x,
                     const std::shared_ptr<waiting_tap>& tap,
                     const reply_ptr<table>& answer) {
  if (tap->ready)
    show_tapped(of, x, tap->what, answer);
  else if (std::chrono::steady_clock::now() < x.deadline)
    x.later(2ms, [=] { show_when_ready(of, x, tap, answer); });
}

void collect_tapped(const node_parts& of, const request& x, actor_name name,
                    const reply_ptr<table>& answer) {
  auto until = clock_pair::read().steady_us - settled_us;
  auto after = x.number("after", 0);
  tap_question what{std::move(name), {}, after == 0 ? until : after, until};
  auto* user = std::get_if<user_name>(&what.of);
  if (user != nullptr) {
    std::vector<session_ptr> sessions;
    of.sessions->append_sessions(user->uid, sessions);
    what.open.reserve(sessions.size());
    for (auto& one : sessions)
      what.open.push_back(one->id());
  }
  if (user != nullptr || !of.relay)
    return show_tapped(of, x, what, answer);
  auto tap = std::make_shared<waiting_tap>();
  tap->what = std::move(what);
  auto query = std::make_shared<history_request>();
  query->range = {std::get<channel_key>(tap->what.of), 1, 0, tapped_stored_max};
  query->answer = make_reply<history>([tap](const result<history>& found) {
    if (found)
      for (auto& one : found->messages)
        tap->what.stored.push_back(one.body.message_id);
    tap->ready = true;
  });
  of.fetch_history(std::move(query));
  show_when_ready(of, x, tap, answer);
}

/// Runs `tap` after a delay of 250 ms. The shell polls for new events in a
/// loop, and the delay limits its request rate.
void answer_tap(const node_parts& of, const request& x,
                const reply_ptr<table>& answer) {
  auto name = read_actor_name(x.arguments[0]);
  if (!name)
    return answer->answer(ended(outcome::usage, name.error()));
  auto show
    = [=, name = *std::move(name)] { collect_tapped(of, x, name, answer); };
  x.later ? x.later(250ms, show) : show();
}

using answer_fun
  = void (*)(const node_parts&, const request&, const reply_ptr<table>&);

constexpr std::string_view any_actor = "user:ID|channel:ID/TYPE";

shell_command make(const node_parts& of, std::string_view name,
                   std::string_view sentence, std::string_view example,
                   answer_fun f) {
  shell_command x;
  x.name = name;
  x.sentence = sentence;
  x.example = example;
  x.run = [of, f](const request& asked, const reply_ptr<table>& answer) {
    f(of, asked, answer);
  };
  return x;
}

} // namespace

void add_trace_commands(registry& to, const node_parts& of) {
  auto slow = make(of, "slow",
                   "List the slowest messages of the last ten minutes, with "
                   "the time of each stage",
                   "slow 20", answer_slow);
  slow.usage = "[ROWS]";
  slow.arguments_max = 1;
  slow.limit = rows_max;
  slow.options = {{"since", option::type::time, second_ns, slow_time / 1ns,
                   "Cover only this much of the past (default: 10m)"}};
  to.add(std::move(slow));
  auto why
    = make(of, "why", "Explain why a user did or did not receive a message",
           "why g1/2 120 u9", answer_why);
  why.usage = "CHANNEL SEQ|MESSAGE_ID|CLIENT_MSG_NO UID";
  why.arguments_min = why.arguments_max = 3;
  to.add(std::move(why));
  auto tap
    = make(of, "tap", "Print the events of a user or channel as they happen",
           "tap user:u1 --for 60s", answer_tap);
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
