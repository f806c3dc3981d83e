#include "messages/scheduling/scheduler.hpp"
#include "messages/scheduling/timer_clock.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <gtest/gtest.h>

#include <functional>
#include <future>
#include <memory>
#include <utility>
#include <vector>

namespace jindou::scheduling {

namespace {

class scheduler_test : public testing::Test {
protected:
  struct two_workers : caf::actor_system_config {
    two_workers() {
      use_scheduler(*this);
      set("scheduler.max-threads", 2);
      set("scheduler.max-throughput", 50);
    }
  };

  /// Spawns an actor that passes each number that it gets to `f`.
  caf::actor spawn(const std::function<void(int)>& f) {
    return system.spawn<caf::lazy_init>(
      [](const std::function<void(int)>& g) {
        return caf::behavior{[g](int x) { g(x); }};
      },
      f);
  }

  /// The time limit only ends a test that fails.
  static bool happens(const std::shared_future<void>& x) {
    return x.wait_for(std::chrono::seconds{60}) == std::future_status::ready;
  }

  std::promise<void> signal;
  const std::shared_future<void> signalled = signal.get_future();
  two_workers config;
  caf::actor_system system{config};
};

TEST_F(scheduler_test, a_handler_can_wait_for_the_actor_that_it_made_ready) {
  std::promise<bool> result;
  const auto second = spawn([&](int) { signal.set_value(); });
  const auto first = spawn([&](int) {
    caf::anon_send(second, 0);
    result.set_value(happens(signalled));
  });
  caf::anon_send(first, 0);
  EXPECT_TRUE(result.get_future().get());
}

TEST_F(scheduler_test, services_run_while_all_workers_are_blocked) {
  std::array<std::promise<void>, 2> blocked;
  std::array<std::promise<bool>, 2> results;
  for (const int i : {0, 1}) {
    caf::anon_send(spawn([&](int n) {
                     blocked.at(n).set_value();
                     results.at(n).set_value(happens(signalled));
                   }),
                   i);
    blocked.at(i).get_future().wait();
  }
  const auto writer = spawn([&](int) { signal.set_value(); });
  declare_service(caf::actor_cast<caf::strong_actor_ptr>(writer),
                  job_kind::log_writer);
  caf::anon_send(writer, 0);
  for (auto& x : results)
    EXPECT_TRUE(x.get_future().get());
}

TEST_F(scheduler_test, counts_a_wait_of_the_log_writer_only_as_busy_time) {
  using namespace std::chrono_literals;
  const auto times = service_times_of(system);
  std::promise<void> began;
  const auto writer = spawn([&began, until = signalled](int) {
    began.set_value();
    happens(until);
  });
  declare_service(caf::actor_cast<caf::strong_actor_ptr>(writer),
                  job_kind::log_writer);
  caf::anon_send(writer, 0);
  began.get_future().wait();
  const auto later = busy_time::clock::now() + 1h;
  EXPECT_GE(times->log_writer.total(later), 1h);
  EXPECT_EQ(times->log_writer_processor.total(later), 0s);
  EXPECT_EQ(times->appliers[0].total(later), 0s);
  signal.set_value();
}

TEST_F(scheduler_test, shows_a_hung_raft_host_and_keeps_the_timers_running) {
  using namespace std::chrono_literals;
  const auto times = service_times_of(system);
  std::promise<void> began;
  const auto host = spawn([&began, until = signalled](int) {
    began.set_value();
    until.wait();
  });
  declare_service(caf::actor_cast<caf::strong_actor_ptr>(host),
                  job_kind::raft_host);
  EXPECT_FALSE(times->raft_host_progress.read().is_due);
  caf::delayed_anon_send(host, 1ms, 0);
  began.get_future().wait();
  const auto before = times->raft_host_progress.read();
  const auto timer = std::make_shared<std::promise<void>>();
  caf::delayed_anon_send(spawn([timer](int) { timer->set_value(); }), 1ms, 0);
  EXPECT_TRUE(happens(timer->get_future()));
  EXPECT_TRUE(before.is_due);
  EXPECT_EQ(times->raft_host_progress.read().steps, before.steps);
  EXPECT_FALSE(times->log_writer_progress.read().is_due);
  signal.set_value();
}

TEST_F(scheduler_test, has_an_applier_for_two_workers_and_one_data_group) {
  EXPECT_EQ(applier_count(system, 32), 1U);
  two_workers larger;
  larger.set("scheduler.max-threads", 8);
  caf::actor_system other{larger};
  EXPECT_EQ(applier_count(other, 32), 4U);
  EXPECT_EQ(applier_count(other, 3), 3U);
}

TEST_F(scheduler_test, every_message_passes_a_chain_of_all_kinds_in_order) {
  constexpr int count = 5'000;
  int expected = 0;
  auto next = spawn([&](int x) {
    if (x == expected && ++expected == count)
      signal.set_value();
  });
  for (const auto kind :
       {job_kind::applier, job_kind::log_writer, job_kind::ordinary,
        job_kind::raft_host, job_kind::ordinary}) {
    next = spawn([next](int x) { caf::anon_send(next, x); });
    if (kind != job_kind::ordinary)
      declare_service(caf::actor_cast<caf::strong_actor_ptr>(next), kind);
  }
  local_queue io{client_io_options(system)};
  for (int i = 0; i < count; ++i) {
    caf::anon_send(next, i);
    io.run();
  }
  EXPECT_TRUE(happens(signalled));
}

TEST_F(scheduler_test, an_early_timer_does_not_wait_for_a_late_one) {
  using namespace std::chrono_literals;
  const auto target = spawn([&](int x) {
    EXPECT_EQ(x, 1);
    signal.set_value();
  });
  caf::delayed_anon_send(target, 1h, 0);
  caf::delayed_anon_send(target, 1ms, 1);
  EXPECT_TRUE(happens(signalled));
  caf::anon_send_exit(target, caf::exit_reason::user_shutdown);
}

TEST_F(scheduler_test, a_stopped_clock_keeps_no_actor_alive) {
  const auto target = caf::actor_cast<caf::strong_actor_ptr>(spawn([](int) {}));
  timer_clock clock;
  clock.stop();
  clock.run();
  const auto references = target->strong_refs.load();
  const auto due = clock.now() + std::chrono::seconds{1};
  clock.schedule_message(
    due, target,
    caf::make_mailbox_element(target, caf::make_message_id(), {}, 0));
  EXPECT_EQ(target->strong_refs.load(), references);
  clock.set_request_timeout(due, target->get(), caf::make_message_id());
  EXPECT_EQ(target->strong_refs.load(), references);
}

TEST_F(scheduler_test, a_request_without_a_response_times_out) {
  using namespace std::chrono_literals;
  std::promise<void> timed_out;
  const auto slow = spawn([&](int) { signalled.wait(); });
  const auto ask = [&](caf::event_based_actor* self, const caf::actor& to) {
    self->request(to, 1ms, 0)
      .then([] {},
            [&](const caf::error& x) {
              if (x == caf::sec::request_timeout)
                timed_out.set_value();
            });
  };
  system.spawn(ask, slow);
  EXPECT_TRUE(happens(timed_out.get_future()));
  signal.set_value();
}

} // namespace

} // namespace jindou::scheduling
