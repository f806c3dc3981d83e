#include "messages/scheduling/local_queue.hpp"

#include "messages/scheduling/busy_time.hpp"
#include "messages/scheduling/job_queue.hpp"
#include "messages/scheduling/processor_time.hpp"
#include "messages/scheduling/run_progress.hpp"
#include "messages/scheduling/thread_names.hpp"
#include "messages/scheduling/watchdog.hpp"

#include <caf/resumable.hpp>

#include <algorithm>
#include <system_error>
#include <utility>

namespace jindou::scheduling {

namespace {

thread_local local_queue* current_local_queue = nullptr;

/// Submits the jobs in their order, with one lock for each home queue in a row.
void submit_all(std::span<const job> jobs) {
  while (!jobs.empty()) {
    auto* home = jobs.front().home;
    std::size_t n = 1;
    while (n < jobs.size() && jobs[n].home == home)
      ++n;
    home->submit(jobs.first(n));
    jobs = jobs.subspan(n);
  }
}

/// Gives the actor one run. Returns true if it has more messages.
bool resume_timed(const job& x) {
  const auto to = x.meters == nullptr ? job_meters{} : *x.meters;
  const run_progress::run watched{to.progress};
  std::chrono::microseconds before{};
  if (to.busy != nullptr)
    to.busy->begin();
  if (to.processor != nullptr)
    before = thread_processor_time();
  const auto res = x.actor->resume(x.home->context, x.home->turn_messages);
  if (to.processor != nullptr)
    to.processor->add(thread_processor_time() - before);
  if (to.busy != nullptr)
    to.busy->end();
  return res == caf::resumable::resume_later;
}

} // namespace

bool defer(std::shared_ptr<follow_up> x) {
  return current_local_queue != nullptr
         && current_local_queue->defer(std::move(x));
}

void hand_over_ready_actors() {
  if (current_local_queue != nullptr)
    current_local_queue->hand_over();
}

local_queue::local_queue(local_queue_options options)
    : options_(std::move(options)),
      outer_(std::exchange(current_local_queue, this)) {
  if (options_.watcher != nullptr)
    options_.watcher->watch(*this);
}

local_queue::~local_queue() {
  current_local_queue = outer_;
  if (options_.watcher != nullptr)
    options_.watcher->forget(*this);
  hand_over();
  ++step_;
  if (stand_in_.joinable())
    stand_in_.join();
}

// -- collecting ---------------------------------------------------------------

void local_queue::schedule(const job& x) {
  auto* here = current_local_queue;
  if (here != nullptr && may_run(here->options_.thread, x.kind))
    here->add(x);
  else
    x.home->submit(x);
}

/// A second applier gets another thread, so that both run in parallel.
void local_queue::add(const job& x) {
  std::unique_lock guard{mutex_};
  if (x.kind == job_kind::applier
      && std::ranges::count(jobs_, x.kind, &job::kind) != 0) {
    guard.unlock();
    return x.home->submit(x);
  }
  jobs_.insert(std::ranges::upper_bound(jobs_, x.kind, {}, &job::kind), x);
  note_added(std::move(guard));
}

bool local_queue::defer(std::shared_ptr<follow_up> x) {
  if (options_.watcher == nullptr || workers_have_backlog())
    return false;
  std::unique_lock guard{mutex_};
  if (std::ranges::find(follow_ups_, x) == follow_ups_.end())
    follow_ups_.push_back(std::move(x));
  note_added(std::move(guard));
  return true;
}

void local_queue::note_added(std::unique_lock<std::mutex> guard) {
  const auto full = jobs_.size() >= jobs_max;
  guard.unlock();
  if (!std::exchange(used_, true))
    first_added_ = options_.now();
  if (full)
    hand_over();
  else if (options_.watcher != nullptr)
    options_.watcher->wake();
}

// -- running ------------------------------------------------------------------

void local_queue::run_own(std::span<const job> jobs) {
  if (jobs.size() > 1) {
    const std::lock_guard guard{mutex_};
    own_ = jobs.subspan(1);
    if (options_.watcher != nullptr)
      options_.watcher->wake();
  }
  jobs.front().prefetch();
  for (;;) {
    // The memory of the next actor arrives while this one runs.
    if (jobs.size() > 1)
      jobs[1].prefetch();
    execute(jobs.front(), time_point::max());
    jobs = jobs.subspan(1);
    if (jobs.empty() || !take_own())
      break;
    hand_over_if_due();
  }
  run();
}

/// Returns false if the watchdog has returned the remaining jobs.
bool local_queue::take_own() {
  const std::lock_guard guard{mutex_};
  if (own_.empty())
    return false;
  own_ = own_.subspan(1);
  return true;
}

void local_queue::run() {
  if (!used_)
    return;
  in_run_ = true;
  const auto deadline = options_.now() + budget;
  const auto in_budget = [&] { return options_.now() < deadline; };
  do {
    while (const auto x = in_budget() ? take_job() : std::nullopt)
      if (!run_borrowed(*x, deadline))
        submit_with_rest(*x);
    if (!in_budget())
      hand_over();
  } while (run_follow_ups(!workers_have_backlog()));
  used_ = false;
  in_run_ = false;
  ++step_;
}

std::optional<job> local_queue::take_job() {
  const std::lock_guard guard{mutex_};
  if (jobs_.empty())
    return std::nullopt;
  const auto res = jobs_.front();
  jobs_.erase(jobs_.begin());
  return res;
}

/// Returns false if the job belongs on its home queue instead.
bool local_queue::run_borrowed(const job& x, time_point deadline) {
  const auto ordinary = x.kind == job_kind::ordinary;
  auto* flag = ordinary ? options_.ordinary_runs : nullptr;
  if (ordinary
      && (workers_have_backlog() || deadline < paused_until_.load()
          || (flag != nullptr && flag->exchange(true))))
    return false;
  execute(x, deadline);
  if (flag != nullptr)
    *flag = false;
  return true;
}

/// Returns false if there were none.
bool local_queue::run_follow_ups(bool here) {
  std::unique_lock guard{mutex_};
  const auto all = std::exchange(follow_ups_, {});
  guard.unlock();
  for (const auto& x : all)
    here ? x->run_here() : x->hand_over();
  return !all.empty();
}

/// An ordinary actor gets one run. The others go on until their mailbox is
/// empty, one message at a time, and the actors that they have made ready do
/// not wait for that.
void local_queue::execute(const job& x, time_point deadline) {
  const auto resume = [this, &x] {
    const auto res = resume_timed(x);
    ++step_;
    return res;
  };
  auto more = resume();
  while (more && x.kind != job_kind::ordinary && options_.now() < deadline) {
    hand_over_services();
    hand_over_if_due();
    more = resume();
  }
  if (more)
    x.home->submit(x);
  else
    intrusive_ptr_release(x.actor);
}

// -- handing over -------------------------------------------------------------

void local_queue::hand_over() {
  std::unique_lock guard{mutex_};
  const auto jobs = std::exchange(jobs_, {});
  guard.unlock();
  submit_all(jobs);
  run_follow_ups(false);
}

/// Only ordinary actors follow one that may not run here. They may not either,
/// so all share one turn of the lock of the workers' queue.
void local_queue::submit_with_rest(const job& x) {
  const std::lock_guard guard{mutex_};
  jobs_.insert(jobs_.begin(), x);
  submit_all(jobs_);
  jobs_.clear();
}

void local_queue::return_own() {
  const std::lock_guard guard{mutex_};
  if (const auto jobs = std::exchange(own_, {}); !jobs.empty())
    jobs.front().home->put_back(jobs);
}

void local_queue::hand_over_if_due() {
  if (!used_ || options_.now() - first_added_ < budget)
    return;
  used_ = false;
  hand_over();
  ++step_;
}

void local_queue::hand_over_services() {
  if (!used_)
    return;
  std::unique_lock guard{mutex_};
  const auto end = std::ranges::find(jobs_, job_kind::ordinary, &job::kind);
  const std::vector<job> services{jobs_.begin(), end};
  jobs_.erase(jobs_.begin(), end);
  guard.unlock();
  submit_all(services);
}

bool local_queue::workers_have_backlog() const {
  return options_.workers != nullptr && options_.workers->has_backlog();
}

// -- for the watchdog ---------------------------------------------------------

local_queue::inspection local_queue::rescue() {
  const auto step = step_.load();
  std::unique_lock guard{mutex_};
  const auto waiting = !jobs_.empty() || !follow_ups_.empty() || !own_.empty();
  guard.unlock();
  const auto unserved = options_.stand_in && in_run_ && stand_in_step_ != step;
  if (!waiting && !unserved) {
    busy_at_step_.reset();
    return {};
  }
  if (std::exchange(busy_at_step_, step) != step)
    return {true, false};
  paused_until_ = options_.now() + pause_after_stall;
  return_own();
  hand_over();
  if (unserved)
    start_stand_in(step);
  return {true, true};
}

void local_queue::start_stand_in(std::uint64_t step) {
  if (stand_in_.joinable())
    stand_in_.join();
  try {
    stand_in_ = std::thread{[this, step] {
      name_this_thread("jindou-stand-in");
      while (step_ == step)
        options_.stand_in();
    }};
    stand_in_step_ = step;
  } catch (const std::system_error&) {
    // The system has no thread to spare. The next tick tries again.
    stand_in_step_.reset();
  }
}

} // namespace jindou::scheduling
