#include "storage/state/applier/query_runner.hpp"

#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <memory>
#include <unistd.h>

namespace jindou::storage {

void query_runner::run_in_background(std::function<void()> query) {
  note_queue();
  if (delayed_.empty() && delay_.delay().count() == 0)
    return run(std::move(query));
  delayed_.push_back({std::move(query), self_->clock().now()});
  release_delayed();
}

void query_runner::release_delayed() {
  note_queue();
  const auto now = self_->clock().now();
  const auto delay = delay_.delay();
  while (!delayed_.empty()
         && (delayed_.front().since + delay <= now
             || delayed_.size() > delayed_max)) {
    auto query = std::move(delayed_.front().run);
    delayed_.pop_front();
    run(std::move(query));
  }
  if (delayed_.empty() || release_at_)
    return;
  release_at_ = delayed_.front().since + delay;
  self_->scheduled_send(self_, *release_at_, atom::slice::value);
}

void query_runner::note_queue() {
  delay_.note_queue(queue_.size(), self_->clock().now());
}

/// The timer sends the same message as `plan_slice`. If both have arrived, it
/// does not matter which one counts as that of the timer.
void query_runner::on_slice() {
  if (release_at_ && *release_at_ <= self_->clock().now()) {
    release_at_.reset();
    return release_delayed();
  }
  is_slice_planned_ = false;
  spent_ = 0;
  // A query that asks for another turn gets it in the next slice.
  for (auto n = queue_.size(); n > 0 && spent_ < slice_steps; --n)
    retry_first(queue_);
  while (!cold_.empty()) {
    retry_first(cold_);
    if (spent_ >= slice_steps)
      break;
  }
  note_queue();
  plan_slice();
}

void query_runner::retry_unblocked(query_progress::lock_set released) {
  for (auto& x : std::exchange(blocked_, {}))
    if ((x.progress.awaited() & released) != 0)
      retry(std::move(x));
    else
      blocked_.push_back(std::move(x));
}

void query_runner::on_loaded(read_pages& x) {
  // SQLite must see an error itself, so that the usual rules handle it.
  x.query.waits_for_disk = x.query.waits_for_disk || x.failed;
  if (x.query.urgent)
    retry(std::move(x.query));
  else
    enqueue(std::move(x.query));
}

void query_runner::retry_first(std::deque<waiting_query>& of) {
  auto next = std::move(of.front());
  of.pop_front();
  retry(std::move(next));
}

/// A query that is dropped gets `errc::lost`.
void query_runner::retry(waiting_query x) {
  const auto waited = clock::now() - x.since;
  static const cached_read waiting_read = [](const file_range& page, void* to) {
    return ::pread64(page.descriptor, to, page.size, page.offset);
  };
  const auto& read = x.waits_for_disk ? waiting_read : options_.read_cached;
  if (waited > wait_max || attempt(x.run, x, read))
    return;
  if (!repeats_ || waited <= limits::request_deadline)
    postpone(std::move(x));
}

void query_runner::postpone(waiting_query x) {
  if (missing_.empty() && !repeats_)
    return blocked_.push_back(std::move(x));
  x.progress = {}; // What it has read may be a consequence of the failure.
  if (missing_.empty())
    return enqueue(std::move(x));
  x.lost_steps += last_steps_;
  x.lost_steps -= std::min(x.lost_steps, missing_.size() * steps_per_page);
  x.waits_for_disk = ++x.rounds >= rounds_max || x.lost_steps > lost_steps_max;
  options_.counters->add(counter::query_disk_waits);
  self_->send(next_reader(), std::make_shared<read_pages>(read_pages{
                               std::exchange(missing_, {}), std::move(x)}));
}

void query_runner::enqueue(waiting_query x) {
  queue_.push_back(std::move(x));
  note_queue();
  plan_slice();
}

/// The message arrives after all messages that wait in the mailbox now.
void query_runner::plan_slice() {
  if (!(queue_.empty() && cold_.empty())
      && !std::exchange(is_slice_planned_, true))
    self_->send(self_, atom::slice::value);
}

} // namespace jindou::storage
