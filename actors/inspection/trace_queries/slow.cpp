#include "actors/inspection/trace_queries/slow.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/inspection/actor_name.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace jindou::actors::inspection {

clock_pair clock_pair::read() {
  using namespace std::chrono;
  auto wall = system_clock::now().time_since_epoch();
  return {actors::steady_us(), duration_cast<milliseconds>(wall).count()};
}

message_trace stages_of(const stream_trace& x) {
  message_trace res;
  res.began_us = x.began_us;
  res.end_of(stage::permission) = x.found_us;
  res.end_of(stage::channel_queue) = x.proposed_us;
  res.end_of(stage::log) = res.end_of(stage::apply) = x.ended_us;
  res.id = x.id;
  res.verdict = x.verdict;
  res.from_uid = x.from_uid;
  res.channel = x.channel;
  res.is_stream_event = true;
  return res;
}

std::string state_of(const message_trace& x) {
  if (x.is_stream_event)
    return x.verdict == errc::none
             ? "stream event"
             : "stream event: " + std::string{to_string(x.verdict)};
  if (!x.is_answered())
    return "in " + std::string{to_string(x.reached())};
  if (x.verdict != errc::none)
    return std::string{to_string(x.verdict)};
  return "done";
}

namespace {

std::string digits_of_us(std::int64_t us) {
  return digits(std::chrono::microseconds{us});
}

/// Makes the waiting time of an unfinished message count in its duration. If
/// the sender has no response yet, returns a copy of the trace in which the
/// current stage ends at `now_us`. Otherwise returns the trace unchanged.
message_trace as_of_now(message_trace x, std::int64_t now_us) {
  if (!x.is_answered())
    x.end_of(x.reached()) = now_us;
  return x;
}

std::vector<std::string> row_of(const message_trace& x, const clock_pair& now) {
  auto until_now = as_of_now(x, now.steady_us);
  std::vector<std::string> row{std::to_string(now.wall_ms_of(x.began_us)),
                               digits_of_us(until_now.total_us())};
  for (std::size_t i = 0; i < stages; ++i)
    row.push_back(digits_of_us(until_now.took_us(static_cast<stage>(i))));
  row.push_back(spell(x.channel));
  row.push_back(x.from_uid);
  row.push_back(x.id == 0 ? std::string{} : std::to_string(x.id));
  row.push_back(state_of(x));
  return row;
}

} // namespace

table slowest(const std::vector<message_trace>& of, std::size_t limit,
              const clock_pair& now) {
  table res;
  res.columns = {{"at", kind::time}, {"total", kind::duration}};
  for (std::size_t i = 0; i < stages; ++i)
    res.columns.push_back(
      {std::string{to_string(static_cast<stage>(i))}, kind::duration});
  res.columns.insert(res.columns.end(),
                     {{"channel"}, {"from"}, {"message_id"}, {"state"}});
  std::vector<std::pair<std::int64_t, const message_trace*>> order;
  order.reserve(of.size());
  for (auto& x : of)
    order.emplace_back(x.total_until_us(now.steady_us), &x);
  auto end = order.begin()
             + static_cast<std::ptrdiff_t>(std::min(limit, order.size()));
  std::partial_sort(order.begin(), end, order.end(),
                    [](auto& a, auto& b) { return a.first > b.first; });
  for (auto i = order.begin(); i != end; ++i)
    res.rows.push_back(row_of(*i->second, now));
  res.total = of.size();
  return res;
}

} // namespace jindou::actors::inspection
