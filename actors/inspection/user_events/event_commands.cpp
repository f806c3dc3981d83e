#include "actors/inspection/user_events/event_commands.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/history/dated_page.hpp"
#include "actors/inspection/port/node_scope.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace jindou::actors::inspection {

namespace {

constexpr option events_since_option{"since", option::type::time, 1'000'000'000,
                                     86'400'000'000'000,
                                     "Only what has happened within this time"};

/// Returns the time at which `--since` begins, in milliseconds since 1970.
std::int64_t start_of_since(const request& asked) {
  return whole_ms(std::chrono::system_clock::now().time_since_epoch()
                  - asked.time("since", std::chrono::hours{1}));
}

std::string cell_of_kind(history_kind x) {
  return std::string{history_kind_names[static_cast<std::size_t>(x)]};
}

/// Returns a table that says whether this node keeps a history.
table table_of_history(const node_parts& of) {
  table res;
  const auto is_on = of.user_events->is_on();
  res.facts = {{"nodes_off", is_on ? "0" : "1", kind::number}};
  if (!is_on)
    res.notes = {"The history is off: inspection.user-history-bytes-max is 0."};
  return res;
}

// -- events -------------------------------------------------------------------

std::string reason_of_event(const found_event& x) {
  if (is_notification(x.kind))
    return x.label;
  return x.seq == 0 ? "" : "line " + std::to_string(x.seq);
}

std::vector<std::string> row_of_event(node_id node, const found_event& x) {
  const auto is_send = x.kind == history_kind::send_rejected;
  // A call can name a chat by both of its users.
  const auto has_both
    = x.kind == history_kind::call_rejected && split_channel_id(x.target);
  const channel_key channel{
    x.channel_type,
    has_both ? x.target : stored_channel_id(x.uid, x.target, x.channel_type)};
  return {std::to_string(node),
          std::to_string(x.at_ms),
          std::to_string(x.no),
          x.uid,
          cell_of_kind(x.kind),
          std::string{x.cause},
          unless_zero(x.code),
          std::to_string(x.count),
          x.address,
          x.device_flag ? std::to_string(*x.device_flag) : "",
          x.device_id,
          is_send || !x.target.empty() ? spell(channel) : "",
          is_send ? x.label : "",
          unless_zero(x.id),
          is_send || is_notification(x.kind) ? "" : x.label,
          unless_zero(x.first_seq),
          is_notification(x.kind) ? unless_zero(x.seq) : "",
          reason_of_event(x)};
}

table local_events(const node_parts& of, const history_query& query) {
  auto res = table_of_history(of);
  res.columns = {{"node", kind::number},
                 {"at", kind::time},
                 {"no", kind::number},
                 {"uid"},
                 {"event"},
                 {"cause"},
                 {"code", kind::number},
                 {"count", kind::number},
                 {"address"},
                 {"flag", kind::number},
                 {"device"},
                 {"channel"},
                 {"number"},
                 {"message_id"},
                 {"call"},
                 {"first_seq", kind::number},
                 {"seq", kind::number},
                 {"reason"}};
  const auto found = of.user_events->find(query);
  for (const auto& x : found.newest)
    res.rows.push_back(row_of_event(of.node, x));
  res.total = found.total;
  return res;
}

void run_events(const node_parts& of, const request& asked,
                const reply_ptr<table>& answer) {
  auto given = asked.options;
  history_query query{.kind = given["event"],
                      .cause = given["cause"],
                      .match = given["match"],
                      .from_ms
                      = given.contains("since") ? start_of_since(asked) : 0,
                      .before = dated_bound(given["after"], of.node),
                      .limit = asked.limit};
  if (!asked.arguments.empty())
    query.uid = read_uid(asked.arguments[0]);
  if (!asked.arguments.empty() && query.uid.empty())
    return answer->answer(ended(outcome::usage, "the uid must not be empty"));
  if (!query.kind.empty() && query.kind != "rejected" && query.kind != "push"
      && query.kind != "reminder" && query.kind != "upload"
      && std::ranges::count(history_kind_names, query.kind) == 0)
    return answer->answer(ended(
      outcome::usage, "--event must be login, disconnect, login_rejected, "
                      "send_rejected, call_rejected, rejected, push_sent, "
                      "push_skipped, push_failed, push, reminder_sent, "
                      "reminder_skipped, reminder_failed, reminder or upload"));
  answer_dated_page(of, asked, [&] { return local_events(of, query); }, answer);
}

// -- rejections ---------------------------------------------------------------

std::vector<column> rejection_columns() {
  return {{"event"}, {"cause"}, {"count", kind::number}, {"at", kind::time}};
}

table local_rejections(const node_parts& of, const request& asked) {
  auto res = table_of_history(of);
  res.columns = rejection_columns();
  for (const auto& x : of.user_events->rejections_since(start_of_since(asked)))
    res.rows.push_back({cell_of_kind(x.kind), std::string{x.cause},
                        std::to_string(x.count), std::to_string(x.last_ms)});
  res.arranged = true; // The sums need all rows of each node.
  return res;
}

table summed_rejections(std::vector<node_answer> all) {
  auto res = merged_nodes(std::move(all), false);
  if (res.end != outcome::ok)
    return res;
  std::map<std::pair<std::string, std::string>,
           std::pair<std::uint64_t, std::uint64_t>>
    sums;
  for (const auto& row : std::exchange(res.rows, {})) {
    auto& [count, at]
      = sums[{cell_in(res, row, "event"), cell_in(res, row, "cause")}];
    count
      += parse_number<std::uint64_t>(cell_in(res, row, "count")).value_or(0);
    at = std::max(
      at, parse_number<std::uint64_t>(cell_in(res, row, "at")).value_or(0));
  }
  res.columns = rejection_columns();
  res.total = 0;
  for (const auto& [key, x] : sums)
    res.rows.push_back({key.first, key.second, std::to_string(x.first),
                        std::to_string(x.second)});
  std::stable_sort(res.rows.begin(), res.rows.end(),
                   [](const auto& a, const auto& b) {
                     return parse_number<std::uint64_t>(a[2])
                            > parse_number<std::uint64_t>(b[2]);
                   });
  return res;
}

void run_rejections(const node_parts& of, const request& asked,
                    const reply_ptr<table>& answer) {
  const auto here = [&of](const request& x, const reply_ptr<table>& to) {
    to->answer(local_rejections(of, x));
  };
  if (asked.relayed)
    return here(asked, answer);
  gather(of, asked, here, summed_rejections, answer);
}

} // namespace

waiting<table> read_events(shell_call& call, request asked) {
  asked.command = "events";
  asked.options["limit"] = std::to_string(asked.limit);
  asked.later = call.asked.later;
  asked.relayed = call.asked.relayed;
  call.renew_deadline();
  const auto replies = call.expect<table>();
  run_events(call.of, asked, replies.reply());
  auto res = co_await replies.one();
  co_return res ? *std::move(res) : failed_read(res.error());
}

void add_event_commands(registry& to, const node_parts& of) {
  using type = option::type;
  shell_command list;
  list.name = "events";
  list.usage = "[UID]";
  list.sentence = "List the recent logins, disconnects, rejected requests, "
                  "pushes and reminders of a user, or of all users";
  list.example = "events alice --event rejected";
  list.arguments_max = 1;
  list.options
    = {{"event", type::text, 1, 40,
        "Only this kind of event. `rejected` selects all rejections, "
        "`push` all pushes, `reminder` all reminders, and `upload` the "
        "rejected uploads"},
       {"cause", type::text, 1, 40, "Only events with this cause"},
       {"match", type::text, 1, limits::name_bytes_max,
        "Only events with this uid, client message number or message id"},
       events_since_option,
       dated_after_option,
       node_option};
  list.run = std::bind_front(run_events, of);
  to.add(std::move(list));
  shell_command sums;
  sums.name = "rejections";
  sums.sentence = "Count the rejected logins, SENDs and client calls by cause, "
                  "by default for the last hour";
  sums.example = "rejections --since 5m";
  sums.limit = rows_max;
  sums.options = {events_since_option, node_option};
  sums.run = std::bind_front(run_rejections, of);
  to.add(std::move(sums));
}

} // namespace jindou::actors::inspection
