#include "actors/chat/streams/service/answer_sweep.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/streams/fetch_answers.hpp"
#include "messages/chat/streams/stream_commands.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/raft/cache_validity.hpp"

#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

/// One step makes at most so many proposals in a Raft group.
constexpr int answer_pages_per_step_max = 20;

command::event_put timeout_event_of(const listed_answer& x,
                                    std::uint64_t timeout_ms) {
  auto res = command::event_for(x.row.channel, x.row.seq, x.message.body);
  res.event.key = main_stream;
  res.event.status = stream_status::error;
  res.event.event_id = stream_state::timeout_event_id;
  res.event.event_type = "stream.error";
  res.event.error = "timeout";
  res.payload = R"({"error":"timeout"})";
  res.timeout_ms = timeout_ms;
  res.silent_since = x.row.position;
  return res;
}

} // namespace

answer_sweep::answer_sweep(const service_context& context, metrics_ptr counters)
    : context_(context), counters_(std::move(counters)) {
  // nop
}

waiting<void> answer_sweep::step(std::chrono::nanoseconds timeout) {
  const auto whole = std::chrono::ceil<std::chrono::milliseconds>(timeout);
  const auto& slots = context_.node().slots();
  for (group_id id = 1; whole.count() != 0 && id < slots.groups.size(); ++id) {
    if (!slots.cache_validity->leads(id)) {
      groups_.erase(id);
      continue;
    }
    auto& group = groups_[id];
    for (int i = 0; i < answer_pages_per_step_max; ++i) {
      const auto done = co_await sweep_page(id, group, whole);
      if (!done || group.passed >= group.dead_to)
        break;
    }
  }
}

waiting<result<void>>
answer_sweep::sweep_page(group_id id, led_group& group,
                         std::chrono::milliseconds timeout) {
  const auto timeout_ms = static_cast<std::uint64_t>(timeout.count());
  const auto up_to = group.dead_to;
  auto call = context_.call();
  fetch_answers query{id, false, group.passed, up_to};
  CO_TRY(found, co_await call.read_local(std::move(query)));
  // The events after a stored sign of life leave no trace for a while.
  const auto wait
    = timeout + std::chrono::milliseconds{renewal_ms_for(timeout_ms)};
  if (const auto old = group.clock.note(context_.now(), found.applied, wait))
    group.dead_to = last_change_of(old);
  std::vector<command::any> all;
  all.reserve(found.answers.size());
  for (const auto& x : found.answers)
    all.emplace_back(timeout_event_of(x, timeout_ms));
  if (!all.empty()) {
    CO_TRY(done, co_await call.propose(data_owner::group(id), all));
    for (const auto& x : done)
      if (x.error == errc::none && !x.duplicate)
        counters_->add(counter::streams_timed_out);
  }
  group.passed = found.full_at != 0 ? found.full_at : up_to;
  co_return result<void>{};
}

} // namespace jindou::actors
