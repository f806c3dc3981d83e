#include "storage/state/applier/query_runner.hpp"

#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <memory>

namespace jindou::storage {

void query_runner::resume() {
  has_tick_ = false;
  spent_ = 0;
  // A query that asks for another turn gets it after the next tick.
  for (auto n = queue_.size(); n > 0 && spent_ < slice_steps; --n) {
    auto next = std::move(queue_.front());
    queue_.pop_front();
    retry(std::move(next));
  }
  plan_slice();
}

void query_runner::on_loaded(read_pages& x) {
  if (x.failed) {
    // SQLite must see the error itself, so that the usual rules handle it.
    repeats_ = false;
    x.query.run();
    if (repeats_)
      enqueue(std::move(x.query));
  } else if (x.query.urgent) {
    retry(std::move(x.query));
  } else {
    enqueue(std::move(x.query));
  }
}

/// A query that is dropped gets `errc::lost`.
void query_runner::retry(waiting_query x) {
  const auto waited = clock::now() - x.since;
  if (waited > wait_max || attempt(x.run))
    return;
  if (!repeats_ || waited <= limits::request_deadline)
    postpone(std::move(x));
}

void query_runner::postpone(waiting_query x) {
  if (missing_.empty())
    return enqueue(std::move(x));
  options_.counters->add(counter::query_disk_waits);
  self_->send(next_reader(), std::make_shared<read_pages>(read_pages{
                               std::exchange(missing_, {}), std::move(x)}));
}

void query_runner::enqueue(waiting_query x) {
  queue_.push_back(std::move(x));
  plan_slice();
}

/// The tick arrives after all messages that wait in the mailbox now.
void query_runner::plan_slice() {
  if (!queue_.empty() && !std::exchange(has_tick_, true))
    self_->send(self_, atom::tick::value);
}

} // namespace jindou::storage
