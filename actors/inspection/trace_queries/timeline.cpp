#include "actors/inspection/trace_queries/timeline.hpp"

#include <algorithm>
#include <span>
#include <unordered_map>

namespace jindou::actors::inspection {

namespace {

/// The time of one step for each connection.
using connection_times = std::unordered_map<connection_id, std::int64_t>;

struct delivery_times {
  /// The time when the last pusher began, also if it found no connection.
  std::int64_t last_push_us = 0;
  connection_times pushed, written, acked;

  void note_push(const trace& x, message_id id) {
    if (x.what != trace_event::pushed)
      return;
    const push_trace in{x};
    if (std::ranges::count(in.ids, id) == 0)
      return;
    last_push_us = std::max(last_push_us, in.since_us);
    for (const auto& one : in.to)
      if (one.how == traces::push::done)
        pushed.try_emplace(one.to, in.since_us);
  }

  /// A `written` record means that the connection has no pending output. So the
  /// first one after the push includes the message.
  void note_progress(const trace& x, message_id id) {
    const auto is_ack = x.what == trace_event::acked
                        && std::ranges::count(x.words.subspan(1), id) != 0;
    if (!is_ack && x.what != trace_event::written)
      return;
    const auto push = pushed.find(x.words[0]);
    if (push == pushed.end() || x.at_us < push->second)
      return;
    auto& at = (is_ack ? acked : written)[push->first];
    at = at == 0 ? x.at_us : std::min(at, x.at_us);
  }
};

void add_step(std::vector<timeline_step>& to, timeline_step x) {
  if (!to.empty())
    x.took_us = std::max<std::int64_t>(0, x.ended_us - to.back().ended_us);
  to.push_back(x);
}

void add_step(std::vector<timeline_step>& to, std::string_view name,
              const connection_times& all) {
  std::int64_t last_us = 0;
  for (const auto& [connection, at_us] : all)
    last_us = std::max(last_us, at_us);
  if (!all.empty())
    add_step(to, {name, last_us, {}, all.size()});
}

std::vector<timeline_step> steps_of_send(const trace_memory::view& from,
                                         const channel_key& channel,
                                         message_id id) {
  const auto sends = message_traces{from, channel}.with_id(id);
  // A retry of the SEND gets the same id as the original.
  const message_trace* first = nullptr;
  for (const auto& x : sends)
    if (first == nullptr || x.began_us < first->began_us)
      first = &x;
  std::vector<timeline_step> res;
  for (auto x : {stage::read, stage::user_queue, stage::permission,
                 stage::channel_queue, stage::log, stage::apply})
    if (first != nullptr && first->end_of(x) != 0)
      res.push_back({to_string(x), first->end_of(x), first->took_us(x)});
  return res;
}

} // namespace

std::vector<timeline_step> timeline_of(const trace_memory::view& from,
                                       const channel_key& channel,
                                       message_id id) {
  auto res = steps_of_send(from, channel, id);
  delivery_times all;
  from.for_each([&](const trace& x) { all.note_push(x, id); });
  if (all.last_push_us == 0)
    return res;
  from.for_each([&](const trace& x) { all.note_progress(x, id); });
  add_step(
    res,
    {to_string(stage::push_queue), all.last_push_us, {}, all.pushed.size()});
  add_step(res, to_string(stage::write), all.written);
  add_step(res, "ack", all.acked);
  return res;
}

} // namespace jindou::actors::inspection
