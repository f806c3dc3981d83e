#include "actors/services/supervision/service_actor.hpp"

#include "actors/services/supervision/blocking_job.hpp"
#include "actors/services/supervision/mailbox_gate.hpp"
#include "actors/services/supervision/service_messages.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/metrics/counter.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <deque>
#include <exception>
#include <map>
#include <optional>
#include <pthread.h>
#include <utility>

namespace jindou::actors {

namespace {

/// One run of a service, from a start to a failure or the stop.
struct service_run {
  service_run() = default;
  service_run(const service_run&) = delete;

  /// The coroutines use the service, so they go first.
  ~service_run() {
    if (gate)
      gate->close();
  }

  std::shared_ptr<mailbox_gate> gate;
  std::optional<service_context> context;
  std::unique_ptr<service> logic;
  bool prepared = false;
  bool finished = false;
};

class service_actor_state {
public:
  static constexpr const char* name = "jindou.service";

  explicit service_actor_state(service_actor::pointer self) : self_(self) {
    // nop
  }

  void init(service_options options) {
    options_ = std::move(options);
    const auto* thread = status().row.thread;
    if (thread != nullptr && allows_threads(self_->system()))
      pthread_setname_np(pthread_self(), thread);
  }

  void on_order(service_order& x) {
    if (x.what == service_order::kind::settle)
      return handle([&] {
        if (run_ && run_->prepared)
          run_->gate->start(settle(std::move(x.goal), std::move(x.settled)));
      });
    if (x.what == service_order::kind::stop) {
      stopped_ = std::move(x.done);
      stopping_ = true;
      return handle([&] { begin_stop(x.deadline); });
    }
    if (x.done)
      started_ = std::move(x.done);
    start_due_ = true;
    handle([] {});
  }

  void on_request(service_request_ptr x) {
    if (run_ && run_->prepared)
      return handle([&] { serve(*x); });
    if (x->waits)
      return kept_.push_back(std::move(x));
    status().queued -= x->weight;
    status().stats->add(counter::service_requests_rejected);
  }

  void on_response(const service_response& x) {
    if (x.job != 0)
      end_job(x.job);
    handle([&] {
      if (run_ && x.run == runs_)
        x.resume();
    });
  }

  void on_tick() {
    handle([this] {
      if (run_)
        run_->gate->expire_timers();
    });
  }

private:
  using clock = std::chrono::steady_clock;

  service_status& status() const {
    return *options_.status;
  }

  /// Every message passes here. An exception ends the run, and not the actor.
  template <class F>
  void handle(F f) {
    status().handler_began = self_->clock().now();
    status().busy.begin();
    try {
      f();
      if (start_due_ && jobs_.empty() && !stopping_)
        begin_run();
      if (run_)
        run_->gate->run_ready();
      JINDOU_MUTANT_POINT("service-throws", throw_if_asked());
    } catch (const std::exception& e) {
      fail(e.what());
    } catch (...) {
      fail("unknown exception");
    }
    if (run_ && run_->finished)
      run_.reset();
    status().busy.end();
    status().handler_began = service_status::never;
    if (stopping_ && !run_ && jobs_.empty())
      end_actor();
  }

#ifdef JINDOU_MUTANTS
  /// Throws once if a test has created a file with the name of the service.
  void throw_if_asked() const {
    std::string path = std::getenv("JINDOU_TEST_FAULT");
    if (run_ && ::unlink(path.append(status().row.name).c_str()) == 0)
      throw std::runtime_error{"a test has asked for this exception"};
  }
#endif

  // -- start ------------------------------------------------------------------

  void begin_run() {
    start_due_ = false;
    status().state = service_state::starting;
    status().restarts = runs_++;
    run_.emplace();
    run_->gate = std::make_shared<mailbox_gate>(self_->system(),
                                                self_->address(), runs_);
    run_->context.emplace(
      *options_.node, run_->gate, options_.status,
      std::bind_front(&service_actor_state::start_job, this));
    run_->logic = options_.make(*run_->context);
    run_->gate->start(prepare_and_run());
  }

  waiting<void> prepare_and_run() {
    co_await run_->logic->prepare();
    run_->prepared = true;
    status().state = service_state::running;
    if (started_)
      std::exchange(started_, nullptr)->answer({});
    // A request that throws has left the queue, so it cannot fail each run.
    while (!kept_.empty()) {
      const auto next = std::move(kept_.front());
      kept_.pop_front();
      serve(*next);
    }
    co_await run_->logic->run();
  }

  void serve(const service_request& x) {
    status().queued -= x.weight;
    x.run(*run_->logic);
  }

  waiting<void> settle(settle_goal goal, reply_ptr<settle_result> done) {
    settling wait{run_->gate, std::move(goal),
                  [this] { run_->context->wake(); }};
    co_await run_->logic->settle(wait);
    done->answer(wait.result());
  }

  // -- blocking jobs ----------------------------------------------------------

  void start_job(std::function<void()> job, std::function<void()> then) {
    auto response = std::make_shared<service_response>(
      service_response{runs_, std::move(then), ++last_job_});
    spawn_blocking_job(self_->system(), std::move(job),
                       [to = service_actor{self_}, x = std::move(response)] {
                         caf::anon_send(to, x);
                       });
    jobs_.emplace(last_job_, self_->clock().now());
    status().job_began = jobs_.begin()->second;
  }

  void end_job(std::uint64_t number) {
    jobs_.erase(number);
    status().job_began
      = jobs_.empty() ? service_status::never : jobs_.begin()->second;
  }

  // -- failure and stop -------------------------------------------------------

  void fail(std::string cause) {
    status().state = service_state::restarting;
    run_.reset();
    self_->send(options_.supervisor,
                std::make_shared<service_failure>(
                  service_failure{options_.status, std::move(cause)}));
  }

  void begin_stop(clock::time_point deadline) {
    if (!run_ || !run_->prepared)
      return run_.reset();
    run_->gate->post_after(deadline - run_->gate->now(),
                           [this] { run_->finished = true; });
    run_->gate->start(finish());
  }

  waiting<void> finish() {
    co_await run_->logic->finish();
    run_->finished = true;
  }

  void end_actor() {
    status().state = service_state::stopped;
    kept_.clear();
    // The factory holds parts of the node that may end after the response.
    options_.make = nullptr;
    if (stopped_)
      stopped_->answer({});
    self_->quit();
  }

  service_actor::pointer self_;
  service_options options_;
  std::uint32_t runs_ = 0;
  /// The events that wait for the next run. They still count as queued.
  std::deque<service_request_ptr> kept_;
  /// The starts of the blocking jobs that are running, by their numbers.
  std::map<std::uint64_t, clock::time_point> jobs_;
  std::uint64_t last_job_ = 0;
  /// A run begins only after the jobs of the previous one have ended.
  bool start_due_ = false;
  bool stopping_ = false;
  reply_ptr<void> started_;
  reply_ptr<void> stopped_;
  std::optional<service_run> run_;
};

service_actor::behavior_type
run_service(service_actor::stateful_pointer<service_actor_state> self,
            service_options options) {
  self->state.init(std::move(options));
  return {
    [self](const service_order_ptr& x) { self->state.on_order(*x); },
    [self](const service_request_ptr& x) { self->state.on_request(x); },
    [self](const service_response_ptr& x) { self->state.on_response(*x); },
    [self](atom::tick) { self->state.on_tick(); },
  };
}

} // namespace

service_actor spawn_service_actor(caf::actor_system& system,
                                  service_options options) {
  if (options.status->row.thread != nullptr && allows_threads(system))
    return system.spawn<caf::detached + caf::hidden>(run_service,
                                                     std::move(options));
  return system.spawn<caf::hidden>(run_service, std::move(options));
}

} // namespace jindou::actors
