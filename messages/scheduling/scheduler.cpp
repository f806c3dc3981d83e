#include "messages/scheduling/scheduler.hpp"

#include "messages/scheduling/job_queue.hpp"
#include "messages/scheduling/thread_names.hpp"
#include "messages/scheduling/timer_clock.hpp"
#include "messages/scheduling/watchdog.hpp"

#include <caf/actor_system_config.hpp>
#include <caf/execution_unit.hpp>
#include <caf/resumable.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <array>
#include <thread>
#include <utility>

namespace jindou::scheduling {

namespace {

constexpr auto service_kinds = static_cast<std::size_t>(job_kind::ordinary);

/// One for each service, and one that may be running an ordinary actor.
constexpr std::size_t service_threads = service_kinds + 1;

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
    for (std::size_t i = 0; i < service_kinds; ++i)
      if (services_[i].load(std::memory_order_relaxed) == actor)
        return local_queue::schedule(
          service_job(actor, static_cast<job_kind>(i)));
    local_queue::schedule({actor, job_kind::ordinary, &*worker_queue_});
  }

  void exec_later(caf::resumable* actor) override {
    enqueue(actor);
  }

  caf::actor_clock& clock() noexcept override {
    return clock_;
  }

  void start() override {
    worker_queue_.emplace(this, max_throughput());
    for (std::size_t i = 0; i < num_workers(); ++i)
      workers_.push_back(named_thread("jindou-worker", [this] {
        serve(*worker_queue_, options_for(thread_kind::worker));
      }));
    for (auto& x : service_threads_)
      x = named_thread("jindou-service", [this] {
        serve(service_queue_, options_for(thread_kind::service));
      });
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

  void declare(const caf::strong_actor_ptr& actor, job_kind kind) {
    const auto i = static_cast<std::size_t>(kind);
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
  job service_job(caf::resumable* actor, job_kind kind) {
    if (kind == job_kind::log_writer)
      return {actor, kind, &service_queue_, &times->log_writer,
              &times->log_writer_processor};
    return {actor, kind, &service_queue_,
            kind == job_kind::applier ? &times->applier : &times->raft_host};
  }

  static void serve(job_queue& shared, local_queue_options options) {
    semaphore wake_up;
    local_queue local{std::move(options)};
    for (auto x = shared.take(wake_up); x.actor != nullptr;
         x = shared.take(wake_up))
      local.run_own(x);
  }

  /// The threads first run the jobs that are already in the queue.
  static void join(job_queue& shared, std::span<std::thread> threads) {
    shared.submit(std::vector<job>(threads.size()));
    for (auto& x : threads)
      x.join();
  }

  timer_clock clock_;
  std::optional<job_queue> worker_queue_;
  job_queue service_queue_{this, 1};
  std::array<std::atomic<caf::resumable*>, service_kinds> services_{};
  /// Keeps other actors from getting the address of a service that has ended.
  std::array<caf::weak_actor_ptr, service_kinds> service_memory_;
  std::atomic<bool> ordinary_runs_{false};
  std::vector<std::thread> workers_;
  std::array<std::thread, service_threads> service_threads_;
  std::thread clock_thread_;
  std::thread watchdog_thread_;
};

} // namespace

void use_scheduler(caf::actor_system_config& config) {
  name_caf_threads(config, "jindou");
  config.module_factories.emplace_back(
    [](caf::actor_system& system) { return new node_scheduler{system}; });
}

void declare_service(const caf::strong_actor_ptr& actor, job_kind kind) {
  if (auto* x = node_scheduler::of(*actor->home_system))
    x->declare(actor, kind);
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
