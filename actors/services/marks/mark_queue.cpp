#include "actors/services/marks/mark_queue.hpp"

#include "messages/log/commands/command.hpp"
#include "messages/raft/cache_validity.hpp"

#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

waiting<void> propose_marks(node_call call, mark_batches::batch x) {
  std::vector<command::any> one;
  one.emplace_back(std::move(x.marks));
  const auto outcome
    = first_error(co_await call.propose(data_owner::group(x.group), one));
  for (const auto& done : x.callbacks)
    done(outcome);
}

} // namespace

mark_queue::mark_queue(const node_call& call, std::shared_ptr<loop_gate> gate,
                       mark_pace pace)
    : origin_(call.next_call()), gate_(std::move(gate)), batches_(pace) {
  // nop
}

waiting<result<void>> mark_queue::store(node_call& call, marks_by_group all) {
  if (batches_.is_full())
    co_return errc::busy;
  // It would make the other calls of its log entry fail.
  if (call.writes_until() <= boot_clock_ms())
    co_return errc::unavailable;
  call.writes.add();
  const auto replies = call.expect<void>(all.size());
  std::size_t i = 0;
  for (auto& [group, marks] : all)
    batches_.add(group, std::move(marks), replies.receiver(i++),
                 call.writes_until());
  if (!pauses_)
    run_round();
  const auto outcomes = co_await replies.all();
  for (const auto& done : outcomes)
    if (!done)
      co_return done;
  co_return result<void>{};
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
