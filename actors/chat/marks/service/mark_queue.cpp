#include "actors/chat/marks/service/mark_queue.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/raft/cache_validity.hpp"

#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

/// Collects the outcomes of the log entries that have the marks of one call.
struct open_groups {
  std::size_t count = 0;
  mark_batches::callback done;
  result<void> outcome = {};

  void end_one(result<void> x) {
    if (outcome)
      outcome = x;
    if (--count == 0)
      done(outcome);
  }
};

waiting<void> propose_marks(node_call call, mark_batches::batch x) {
  const auto applied
    = co_await call.apply(data_owner::group(x.group), std::move(x.marks));
  const auto outcome = applied ? result<void>{} : result<void>{applied.error()};
  for (const auto& done : x.callbacks)
    done(outcome);
}

} // namespace

mark_queue::mark_queue(const node_call& call, std::shared_ptr<loop_gate> gate,
                       mark_pace pace)
    : origin_(call.next_call()), gate_(std::move(gate)), batches_(pace) {
  // nop
}

result<void> mark_queue::admit(write_deadline until) const {
  if (batches_.is_full())
    return errc::busy;
  // It would make the other calls of its log entry fail.
  if (until <= boot_clock_ms())
    return errc::unavailable;
  return {};
}

void mark_queue::add(marks_by_group all, write_deadline until,
                     mark_batches::callback done) {
  if (all.empty())
    return done({});
  const auto open
    = std::make_shared<open_groups>(open_groups{all.size(), std::move(done)});
  for (auto& [group, marks] : all)
    batches_.add(
      group, std::move(marks), [open](result<void> x) { open->end_one(x); },
      until);
  if (!pauses_)
    run_round();
}

waiting<result<void>> mark_queue::store(node_call& call, marks_by_group all) {
  CO_TRY(admit(call.writes_until()));
  call.writes.add();
  if (all.empty())
    co_return result<void>{};
  const auto replies = call.expect<void>();
  add(std::move(all), call.writes_until(), replies.receiver());
  co_return co_await replies.one();
}

void mark_queue::run_round() {
  auto next = batches_.take();
  pauses_ = !next.batches.empty();
  for (auto& x : next.batches) {
    auto call = origin_.next_call(x.deadline);
    gate_->start(propose_marks(std::move(call), std::move(x)));
  }
  if (pauses_)
    gate_->post_after(next.pause,
                      [self = shared_from_this()] { self->run_round(); });
}

} // namespace jindou::actors
