#include "messages/scheduling/scheduler.hpp"

#include "messages/basics/assert.hpp"
#include "messages/scheduling/job_queue.hpp"
#include "messages/scheduling/thread_names.hpp"
#include "messages/scheduling/timer_clock.hpp"
#include "messages/scheduling/watchdog.hpp"

#include <caf/actor_system_config.hpp>
#include <caf/execution_unit.hpp>
#include <caf/resumable.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <thread>
#include <utility>
#include <vector>

namespace jindou::scheduling {

namespace {

/// The places of the services. The appliers follow those two.
constexpr std::size_t raft_host_place = 0;
constexpr std::size_t log_writer_place = 1;
constexpr std::size_t first_applier_place = 2;
constexpr std::size_t places_max = first_applier_place + parallel_parts_max;

constexpr std::size_t place_of(job_kind kind, std::size_t number) {
  if (kind == job_kind::applier)
    return first_applier_place + number;
  return kind == job_kind::raft_host ? raft_host_place : log_writer_place;
}

template <class F>
std::thread named_thread(const char* name, F f) {
  return std::thread{[name, f] {
    name_this_thread(name);
    f();
  }};
}

/// The CAF module that owns the threads and their shared queues.
class node_scheduler final : public caf::scheduler::abstract_coordinator,
                             public caf::execution_unit {
public:
  explicit node_scheduler(caf::actor_system& system)
      : abstract_coordinator(system), execution_unit(&system) {
    // nop
  }

  static node_scheduler* of(caf::actor_system& system) {
    return dynamic_cast<node_scheduler*>(&system.scheduler());
  }

  void enqueue(caf::resumable* actor) override {
    for (std::size_t i = 0; i < places_; ++i)
      if (services_[i].load(std::memory_order_relaxed) == actor)
        return local_queue::schedule(service_job(actor, i));
    local_queue::schedule({.actor = actor,
                           .home = &*worker_queue_,
                           .hints = hinted_send::current()});
  }

  void exec_later(caf::resumable* actor) override {
    enqueue(actor);
  }

  caf::actor_clock& clock() noexcept override {
    return clock_;
  }

  void start() override {
    // The store is not open yet, so the number of its groups is unknown.
    places_ = first_applier_place
              + applier_count(abstract_coordinator::system(), SIZE_MAX);
    worker_queue_.emplace(this, max_throughput(), num_workers());
    for (std::size_t i = 0; i < num_workers(); ++i)
      workers_.push_back(named_thread("jindou-worker", [this] {
        serve(*worker_queue_, options_for(thread_kind::worker));
      }));
    // One for each service, and one that may be running an ordinary actor.
    for (std::size_t i = 0; i <= places_; ++i)
      service_threads_.push_back(named_thread("jindou-service", [this] {
        serve(service_queue_, options_for(thread_kind::service));
      }));
    clock_thread_ = named_thread("jindou-clock", [this] { clock_.run(); });
    watchdog_thread_
      = named_thread("jindou-watchdog", [this] { watcher.run(); });
    abstract_coordinator::start();
  }

  void stop() override {
    join(service_queue_, service_threads_);
    join(*worker_queue_, workers_);
    stop_actors();
    clock_.stop();
    clock_thread_.join();
    watcher.stop();
    watchdog_thread_.join();
    // Ending an actor can make other actors ready.
    while (service_queue_.has_backlog() || worker_queue_->has_backlog())
      for (auto* queue : {&service_queue_, &*worker_queue_})
        for (const auto& x : queue->take_all())
          cleanup_and_release(x.actor);
  }

  void declare(const caf::strong_actor_ptr& actor, std::size_t i) {
    JINDOU_ASSERT(i < places_);
    service_memory_.at(i) = actor.get();
    services_.at(i) = dynamic_cast<caf::resumable*>(actor->get());
  }

  local_queue_options options_for(thread_kind thread) {
    return {thread, &*worker_queue_, &watcher,
            thread == thread_kind::service ? &ordinary_runs_ : nullptr};
  }

  watchdog watcher;
  const std::shared_ptr<service_times> times
    = std::make_shared<service_times>();

private:
  job service_job(caf::resumable* actor, std::size_t place) {
    auto kind = job_kind::applier;
    if (place < first_applier_place)
      kind
        = place == raft_host_place ? job_kind::raft_host : job_kind::log_writer;
    return {actor, kind, &service_queue_, &meters_.at(place)};
  }

  static std::array<job_meters, places_max> meters_of(service_times& x) {
    std::array<job_meters, places_max> res;
    res[raft_host_place] = {&x.raft_host, nullptr, &x.raft_host_progress};
    res[log_writer_place]
      = {&x.log_writer, &x.log_writer_processor, &x.log_writer_progress};
    for (std::size_t i = 0; i < parallel_parts_max; ++i)
      res.at(first_applier_place + i)
        = {&x.appliers.at(i), nullptr, &x.applier_progress.at(i)};
    return res;
  }

  static void serve(job_queue& shared, local_queue_options options) {
    semaphore wake_up;
    local_queue local{std::move(options)};
    std::vector<job> jobs;
    for (shared.take(wake_up, jobs); jobs.front().actor != nullptr;
         shared.take(wake_up, jobs))
      local.run_own(jobs);
  }

  /// The threads first run the jobs that are already in the queue.
  static void join(job_queue& shared, std::span<std::thread> threads) {
    shared.submit(std::vector<job>(threads.size()));
    for (auto& x : threads)
      x.join();
  }

  const std::array<job_meters, places_max> meters_ = meters_of(*times);
  timer_clock clock_;
  std::optional<job_queue> worker_queue_;
  job_queue service_queue_{this, 1};
  /// The places that this node can use.
  std::size_t places_ = 0;
  std::array<std::atomic<caf::resumable*>, places_max> services_{};
  /// Keeps other actors from getting the address of a service that has ended.
  std::array<caf::weak_actor_ptr, places_max> service_memory_;
  std::atomic<bool> ordinary_runs_{false};
  std::vector<std::thread> workers_;
  std::vector<std::thread> service_threads_;
  std::thread clock_thread_;
  std::thread watchdog_thread_;
};

} // namespace

void use_scheduler(caf::actor_system_config& config) {
  name_caf_threads(config, "jindou");
  config.module_factories.emplace_back(
    [](caf::actor_system& system) { return new node_scheduler{system}; });
}

std::size_t applier_count(caf::actor_system& system, std::size_t data_groups) {
  return std::min(parallel_parts(system.scheduler().num_workers()),
                  data_groups);
}

void declare_service(const caf::strong_actor_ptr& actor, job_kind kind,
                     std::size_t number) {
  if (auto* x = node_scheduler::of(*actor->home_system))
    x->declare(actor, place_of(kind, number));
}

local_queue_options client_io_options(caf::actor_system& system) {
  auto* x = node_scheduler::of(system);
  return x != nullptr ? x->options_for(thread_kind::client_io)
                      : local_queue_options{};
}

std::shared_ptr<const service_times>
service_times_of(caf::actor_system& system) {
  const auto* x = node_scheduler::of(system);
  return x != nullptr ? x->times : std::make_shared<service_times>();
}

std::uint64_t rescues_of(caf::actor_system& system) {
  const auto* x = node_scheduler::of(system);
  return x != nullptr ? x->watcher.rescues() : 0;
}

} // namespace jindou::scheduling
