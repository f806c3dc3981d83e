#include "tests/whole_cluster/process.hpp"

#include "tests/support/appliers.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <caf/scoped_execution_unit.hpp>

#include <stdexcept>
#include <utility>

namespace jindou::whole {

struct process::actors {
  /// The test coordinator starts no workers. Their number only decides that of
  /// the appliers, and would otherwise depend on the machine's cores.
  explicit actors(std::size_t appliers)
      : system(config.set("scheduler.policy", caf::atom("testing"))
                 .set("scheduler.max-threads", test::workers_for(appliers))) {
    if (scheduler.num_workers() != test::workers_for(appliers))
      throw std::logic_error{"the number of workers is not that of the test"};
  }

  caf::actor_system_config config;
  caf::actor_system system;
  caf::scheduler::test_coordinator& scheduler
    = dynamic_cast<caf::scheduler::test_coordinator&>(system.scheduler());
  caf::scoped_execution_unit context{&system};

  void give_turn(caf::resumable* job, std::size_t messages) {
    if (job->resume(&context, messages) == caf::resumable::resume_later)
      scheduler.jobs.push_back(job);
    else
      intrusive_ptr_release(job);
  }
};

process::process(timeline& time, const scheduling& turns, std::size_t appliers)
    : time_(time), turns_(turns), actors_(std::make_unique<actors>(appliers)) {
  // nop
}

process::~process() = default;

caf::actor_system& process::system() {
  return actors_->system;
}

void process::run(const std::function<void()>& work) {
  if (dead_)
    return;
  if (paused_)
    return backlog_.push_back(work);
  time_.skew = skew;
  auto& clock = actors_->scheduler.clock();
  clock.advance_time(std::chrono::steady_clock::now() - clock.now());
  work();
  after_each();
  schedule();
}

void process::after(nanos delay, std::function<void()> work) {
  time_.after(delay, [this, work = std::move(work)] { run(work); });
}

void process::pause(nanos time) {
  if (std::exchange(paused_, true))
    return;
  paused_until_ = time_.now() + time;
  time_.after(time, [this] {
    paused_ = false;
    for (auto& work : std::exchange(backlog_, {}))
      run(work);
  });
}

void process::schedule() {
  for (auto& jobs = actors_->scheduler.jobs; !jobs.empty(); jobs.pop_front())
    after(wait_for_turn(), [this, job = jobs.front()] {
      actors_->give_turn(job, time_.one_in(3) ? 1 : 50);
    });
  auto& clock = actors_->scheduler.clock();
  if (!clock.has_pending_timeout())
    return;
  auto due = clock.schedule().begin()->first;
  if (alarm_ <= clock.now().time_since_epoch()
      || due.time_since_epoch() < alarm_) {
    alarm_ = due.time_since_epoch();
    after(due - clock.now(), [] {});
  }
}

nanos process::wait_for_turn() {
  if (!time_.one_in(turns_.late_one_in))
    return time_.between(1us, turns_.usual);
  auto stalls = turns_.stalls && time_.one_in(10'000 / turns_.late_one_in);
  return time_.between(1ms, stalls ? 2'500ms : 20ms);
}

} // namespace jindou::whole
