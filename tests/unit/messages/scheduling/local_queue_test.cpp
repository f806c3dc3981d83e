#include "messages/scheduling/job_queue.hpp"
#include "messages/scheduling/local_queue.hpp"
#include "messages/scheduling/watchdog.hpp"

#include <caf/resumable.hpp>
#include <gtest/gtest.h>

#include <deque>
#include <functional>
#include <future>
#include <string>
#include <utility>
#include <vector>

namespace jindou::scheduling {

namespace {

using namespace std::chrono_literals;

std::atomic<local_queue_options::clock::time_point> test_time;

/// An actor with a name, a number of messages, and a handler for each.
class fake_actor : public caf::resumable {
public:
  resume_result resume(caf::execution_unit*, std::size_t) override {
    *ran += name;
    handler();
    return --messages > 0 ? resume_later : awaiting_message;
  }

  void intrusive_ptr_add_ref_impl() override {
    // nop
  }

  void intrusive_ptr_release_impl() override {
    ++releases;
  }

  char name = 0;
  std::string* ran = nullptr;
  std::function<void()> handler;
  int messages = 1;
  int releases = 0;
};

class recorded_follow_up : public follow_up {
public:
  void run_here() override {
    calls += "here";
  }

  void hand_over() override {
    calls += "handed over";
  }

  std::string calls;
};

class local_queue_test : public testing::Test {
protected:
  local_queue_options on(thread_kind thread) {
    local_queue_options x{thread, &workers, &watcher};
    x.now = [] { return test_time.load(); };
    return x;
  }

  job make(
    char name, job_kind kind, std::function<void()> handler = [] {},
    int messages = 1) {
    auto& x = actors.emplace_back();
    x.name = name;
    x.ran = &ran;
    x.handler = std::move(handler);
    x.messages = messages;
    return {&x, kind, kind == job_kind::ordinary ? &workers : &services};
  }

  void ready(
    char name, job_kind kind = job_kind::ordinary,
    std::function<void()> handler = [] {}) {
    local_queue::schedule(make(name, kind, std::move(handler)));
  }

  static void pass(std::chrono::microseconds time) {
    test_time = test_time.load() + time;
  }

  static std::string taken_from(job_queue& queue) {
    std::string res;
    for (const auto& x : queue.take_all())
      res += static_cast<fake_actor*>(x.actor)->name;
    return res;
  }

  job_queue workers{nullptr, 50};
  job_queue services{nullptr, 1};
  watchdog watcher;
  std::deque<fake_actor> actors;
  std::string ran;
  std::shared_ptr<recorded_follow_up> writes
    = std::make_shared<recorded_follow_up>();
};

TEST_F(local_queue_test, a_thread_without_one_hands_everything_over) {
  ready('u');
  ready('h', job_kind::raft_host);
  EXPECT_FALSE(defer(writes));
  EXPECT_EQ(taken_from(workers) + taken_from(services), "uh");
}

TEST_F(local_queue_test, a_lone_send_changes_threads_only_for_the_log_writer) {
  local_queue io{on(thread_kind::client_io)};
  const auto host = [&] { ready('w', job_kind::log_writer); };
  const auto channel = [&] { ready('h', job_kind::raft_host, host); };
  ready('u', job_kind::ordinary,
        [&] { ready('c', job_kind::ordinary, channel); });
  EXPECT_EQ(ran, "");
  io.run();
  EXPECT_EQ(ran, "uch");
  EXPECT_EQ(taken_from(workers) + taken_from(services), "w");
  EXPECT_EQ(actors.front().releases, 1);
}

TEST_F(local_queue_test, runs_services_first_and_follow_ups_last_and_once) {
  local_queue service{on(thread_kind::service)};
  service.run_own(make('w', job_kind::log_writer, [&] {
    ready('c', job_kind::ordinary, [&] { defer(writes); });
    ready('p', job_kind::ordinary, [&] {
      EXPECT_TRUE(defer(writes));
      EXPECT_EQ(writes->calls, "");
    });
    ready('a', job_kind::applier);
    ready('h', job_kind::raft_host);
  }));
  EXPECT_EQ(ran, "whacp");
  EXPECT_EQ(writes->calls, "here");
}

TEST_F(local_queue_test, only_service_threads_run_an_actor_that_may_block) {
  for (const auto thread :
       {thread_kind::raft_only, thread_kind::client_io, thread_kind::worker}) {
    local_queue queue{on(thread)};
    ready('a', job_kind::applier);
    ready('w', job_kind::log_writer);
    queue.run();
    EXPECT_EQ(taken_from(services), "aw");
  }
  EXPECT_EQ(ran, "");
}

TEST_F(local_queue_test, the_thread_of_the_peers_runs_only_the_raft_host) {
  local_queue peers{{}};
  ready('u');
  ready('h', job_kind::raft_host);
  EXPECT_FALSE(defer(writes));
  peers.run();
  EXPECT_EQ(ran, "h");
}

TEST_F(local_queue_test, hands_over_what_is_left_when_the_budget_is_spent) {
  local_queue io{on(thread_kind::client_io)};
  ready('1', job_kind::ordinary, [] { pass(local_queue::budget); });
  ready('2');
  ready('3');
  defer(writes);
  io.run();
  EXPECT_EQ(ran, "1");
  EXPECT_EQ(taken_from(workers), "23");
  EXPECT_EQ(writes->calls, "handed over");
}

TEST_F(local_queue_test, does_not_overtake_actors_that_wait_for_a_worker) {
  local_queue io{on(thread_kind::client_io)};
  workers.submit(make('0', job_kind::ordinary));
  ready('1');
  ready('h', job_kind::raft_host);
  EXPECT_FALSE(defer(writes));
  io.run();
  EXPECT_EQ(ran, "h");
  EXPECT_EQ(taken_from(workers), "01");
}

TEST_F(local_queue_test, hands_over_many_actors_without_waiting_for_the_run) {
  const local_queue io{on(thread_kind::client_io)};
  for (std::size_t i = 1; i < local_queue::jobs_max; ++i)
    ready('u');
  EXPECT_FALSE(workers.has_backlog());
  ready('u');
  EXPECT_EQ(taken_from(workers).size(), local_queue::jobs_max);
}

TEST_F(local_queue_test, an_actor_waits_at_most_the_budget_for_other_sockets) {
  local_queue io{on(thread_kind::client_io)};
  ready('u');
  io.hand_over_if_due();
  EXPECT_FALSE(workers.has_backlog());
  pass(local_queue::budget);
  io.hand_over_if_due();
  EXPECT_EQ(taken_from(workers), "u");
}

TEST_F(local_queue_test, the_raft_host_does_not_wait_for_the_next_commit) {
  local_queue service{on(thread_kind::service)};
  std::string seen;
  const auto commit = [&] {
    seen += taken_from(services) + ",";
    ready('h', job_kind::raft_host);
  };
  service.run_own(make('w', job_kind::log_writer, commit, 2));
  EXPECT_EQ(seen, ",h,");
  EXPECT_EQ(ran, "wwh");
}

TEST_F(local_queue_test, a_busy_raft_host_leaves_the_io_thread) {
  local_queue io{on(thread_kind::client_io)};
  local_queue::schedule(
    make('h', job_kind::raft_host, [] { pass(local_queue::budget / 2); }, 9));
  io.run();
  EXPECT_EQ(ran, "hh");
  EXPECT_EQ(taken_from(services), "h");
  EXPECT_EQ(actors.front().releases, 0);
}

TEST_F(local_queue_test, a_busy_ordinary_actor_goes_to_the_end_of_the_queue) {
  local_queue worker{on(thread_kind::worker)};
  worker.run_own(make('u', job_kind::ordinary, [] {}, 2));
  EXPECT_EQ(ran, "u");
  EXPECT_EQ(taken_from(workers), "u");
}

TEST_F(local_queue_test, one_service_thread_at_a_time_runs_ordinary_actors) {
  std::atomic<bool> ordinary_runs = true;
  auto options = on(thread_kind::service);
  options.ordinary_runs = &ordinary_runs;
  local_queue service{options};
  ready('1');
  service.run();
  EXPECT_EQ(taken_from(workers), "1");
  ordinary_runs = false;
  ready('2', job_kind::ordinary, [&] { EXPECT_TRUE(ordinary_runs); });
  service.run();
  EXPECT_EQ(ran, "2");
  EXPECT_FALSE(ordinary_runs);
}

TEST_F(local_queue_test, the_watchdog_frees_what_waits_behind_a_slow_handler) {
  local_queue worker{on(thread_kind::worker)};
  EXPECT_FALSE(watcher.inspect());
  worker.run_own(make('c', job_kind::ordinary, [&] {
    ready('h', job_kind::raft_host);
    defer(writes);
    EXPECT_TRUE(watcher.inspect());
    EXPECT_FALSE(services.has_backlog());
    watcher.inspect();
    EXPECT_EQ(taken_from(services), "h");
    EXPECT_EQ(writes->calls, "handed over");
  }));
  EXPECT_EQ(ran, "c");
  EXPECT_EQ(watcher.rescues(), 1U);
}

TEST_F(local_queue_test, a_worker_takes_several_jobs_only_of_a_long_backlog) {
  const auto taken = [&](std::size_t threads, std::size_t waiting) {
    job_queue queue{nullptr, 50, threads};
    queue.submit(std::vector<job>(waiting, make('u', job_kind::ordinary)));
    semaphore wake_up;
    std::vector<job> jobs;
    queue.take(wake_up, jobs);
    EXPECT_EQ(jobs.size() + queue.take_all().size(), waiting);
    return jobs.size();
  };
  EXPECT_EQ(taken(2, 1), 1U);
  EXPECT_EQ(taken(2, 7), 1U);
  EXPECT_EQ(taken(2, 12), 3U);
  EXPECT_EQ(taken(2, 1'000), job_queue::share_max);
  EXPECT_EQ(taken(32, 100), 1U);
  EXPECT_EQ(taken(0, 1'000), 1U);
}

TEST_F(local_queue_test, a_worker_takes_no_exit_of_another_worker) {
  job_queue queue{nullptr, 50, 1};
  queue.submit(make('u', job_kind::ordinary));
  queue.submit(std::vector<job>(20));
  semaphore wake_up;
  std::vector<job> jobs;
  for (const auto exits : {false, true}) {
    queue.take(wake_up, jobs);
    ASSERT_EQ(jobs.size(), 1U);
    EXPECT_EQ(jobs.front().actor == nullptr, exits);
  }
}

TEST_F(local_queue_test, runs_its_own_jobs_before_those_that_they_make_ready) {
  local_queue worker{on(thread_kind::worker)};
  worker.run_own(std::vector{make('1', job_kind::ordinary, [&] { ready('c'); }),
                             make('2', job_kind::ordinary)});
  EXPECT_EQ(ran, "12c");
}

TEST_F(local_queue_test, the_raft_host_does_not_wait_for_all_own_jobs) {
  local_queue worker{on(thread_kind::worker)};
  const auto slow = [&] {
    ready('h', job_kind::raft_host);
    pass(local_queue::budget);
  };
  const auto check = [&] { EXPECT_EQ(taken_from(services), "h"); };
  worker.run_own(std::vector{make('1', job_kind::ordinary, slow),
                             make('2', job_kind::ordinary, check)});
  EXPECT_EQ(ran, "12");
}

TEST_F(local_queue_test, the_watchdog_returns_own_jobs_after_a_slow_handler) {
  local_queue worker{on(thread_kind::worker)};
  workers.submit(make('4', job_kind::ordinary));
  const auto slow = [&] {
    EXPECT_TRUE(watcher.inspect());
    watcher.inspect();
  };
  worker.run_own(std::vector{make('1', job_kind::ordinary, slow),
                             make('2', job_kind::ordinary),
                             make('3', job_kind::ordinary)});
  EXPECT_EQ(ran, "1");
  EXPECT_EQ(taken_from(workers), "234");
}

TEST_F(local_queue_test, the_watchdog_leaves_a_thread_that_makes_progress) {
  local_queue io{on(thread_kind::client_io)};
  for (const auto name : {'1', '2', '3'})
    ready(name, job_kind::ordinary, [&] { watcher.inspect(); });
  io.run();
  EXPECT_EQ(ran, "123");
  EXPECT_EQ(watcher.rescues(), 0U);
}

TEST_F(local_queue_test, a_stand_in_serves_the_sockets_during_a_slow_handler) {
  std::promise<void> served;
  std::once_flag first;
  auto options = on(thread_kind::client_io);
  options.stand_in
    = [&] { std::call_once(first, [&] { served.set_value(); }); };
  local_queue io{options};
  ready('1', job_kind::ordinary, [&] {
    watcher.inspect();
    watcher.inspect();
    EXPECT_EQ(served.get_future().wait_for(60s), std::future_status::ready);
  });
  io.run();
  // The slow actor may be ready again, so the thread runs none for a while.
  ready('2');
  io.run();
  EXPECT_EQ(taken_from(workers), "2");
  pass(local_queue::pause_after_stall);
  ready('3');
  io.run();
  EXPECT_EQ(ran, "13");
}

TEST_F(local_queue_test, loses_no_job_when_it_ends) {
  {
    const local_queue io{on(thread_kind::client_io)};
    ready('u');
  }
  EXPECT_EQ(taken_from(workers), "u");
}

} // namespace

} // namespace jindou::scheduling
