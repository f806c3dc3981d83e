// Tests the actor of a service and its supervisor, with a virtual clock.

#include "actors/services/supervision/restart_pauses.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/actor_fixture.hpp"

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <vector>

namespace jindou::actors {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// Keeps the queries, so that a test chooses when each gets its response.
class silent_node final : public node_port {
public:
  silent_node() : node_port(std::make_shared<slot_map>()) {
    // nop
  }

  void ask_applier(look_up_ptr query) override {
    queries.push_back(std::move(query));
  }

  void propose(propose_ptr, reply_ptr<applied_list>) override {
    // nop
  }

  std::vector<look_up_ptr> queries;
};

/// What the services of a test do, and have done.
struct service_script {
  using step = std::function<waiting<void>(service_context&)>;

  step prepare, run, finish;
  std::function<waiting<void>(settling&)> settle;
  std::string events;
};

class scripted_service final : public service {
public:
  scripted_service(service_context& context, service_script* script, char name)
      : context_(context), script_(*script), name_(name) {
    script_.events += {'+', name_};
  }

  ~scripted_service() override {
    script_.events += {'-', name_};
  }

  waiting<void> prepare() override {
    return script_.prepare ? script_.prepare(context_) : service::prepare();
  }

  waiting<void> run() override {
    return script_.run ? script_.run(context_) : service::run();
  }

  waiting<void> finish() override {
    return script_.finish ? script_.finish(context_) : service::finish();
  }

  waiting<void> settle(settling& wait) override {
    return script_.settle ? script_.settle(wait) : service::settle(wait);
  }

  void note(char x) {
    script_.events += x;
  }

  void wake() {
    context_.wake();
  }

private:
  service_context& context_;
  service_script& script_;
  char name_;
};

class supervision_test : public test::actor_fixture {
protected:
  ~supervision_test() override {
    host.reset();
    settle();
  }

  service_handle<scripted_service> add(service_id id = service_id::repairs,
                                       char name = 'r') {
    return host->add<scripted_service>(id, &script, name);
  }

  reply_ptr<void> noting(char x) {
    return make_reply<void>(
      [this, x](const result<void>& done) { script.events += done ? x : '!'; });
  }

  void start() {
    host->start(node_part::pools, noting('>'));
    settle();
  }

  void stop(milliseconds time) {
    host->stop(node_part::pools, sys.clock().now() + time, noting('.'));
    settle();
  }

  /// The result becomes an event: the lag, `=`, or `~` for postponed work.
  void ask_to_settle(milliseconds time) {
    const auto note = [this](const result<settle_result>& x) {
      if (!x)
        script.events += '!';
      else if (!x->lag.empty())
        script.events += x->lag;
      else
        script.events += x->postponed.empty() ? '=' : '~';
    };
    host->settle(service_id::repairs, {sys.clock().now() + time},
                 make_reply<settle_result>(note));
    settle();
  }

  std::string events() {
    settle();
    return std::exchange(script.events, {});
  }

  service_report report(service_id id = service_id::repairs) const {
    return host->reports()().at(static_cast<std::size_t>(id));
  }

  static auto note(char x) {
    return [x](scripted_service& to) { to.note(x); };
  }

  static void fail(scripted_service&) {
    throw std::runtime_error{"broken"};
  }

  service_script script;
  silent_node node;
  metrics_ptr stats = std::make_shared<metrics>();
  std::optional<service_host> host{std::in_place, sys, node,
                                   shared_options{option_values{}}, stats};
};

TEST_F(supervision_test,
       starts_in_the_order_of_the_table_and_stops_in_reverse) {
  add(service_id::file_sweeper, 'f');
  add(service_id::erasure, 'e');
  add(service_id::retention, 's');
  EXPECT_FALSE(add(service_id::search, 'x'));
  start();
  EXPECT_EQ(events(), "+e+f>");
  EXPECT_EQ(report(service_id::erasure).state, service_state::running);
  EXPECT_EQ(report(service_id::search).state, service_state::off);
  stop(seconds{1});
  EXPECT_EQ(events(), "-f-e.");
  EXPECT_EQ(report(service_id::erasure).state, service_state::stopped);
}

TEST_F(supervision_test, resumes_a_coroutine_by_the_actor_clock) {
  script.run = [this](service_context& x) -> waiting<void> {
    for (;;) {
      co_await x.sleep_for(std::chrono::weeks{1});
      script.events += 'w';
    }
  };
  add();
  start();
  pass(std::chrono::days{6});
  EXPECT_EQ(events(), "+r>");
  pass(std::chrono::days{1});
  EXPECT_EQ(events(), "w");
}

TEST_F(supervision_test, gets_a_response_as_a_message_or_meets_its_deadline) {
  script.run = [this](service_context& x) -> waiting<void> {
    for (int i = 0; i < 2; ++i) {
      auto call = x.call(seconds{5});
      const auto got = co_await call.read_local(fetch_control{});
      script.events += got.error() == errc::busy ? 'b' : 't';
    }
  };
  add();
  start();
  ASSERT_EQ(node.queries.size(), 1U);
  std::get<fetch_control>(node.queries[0]->what).answer->answer(errc::busy);
  EXPECT_EQ(script.events, "+r>");
  EXPECT_EQ(events(), "+r>b");
  pass(milliseconds{4'999});
  EXPECT_EQ(events(), "");
  pass(milliseconds{1});
  EXPECT_EQ(events(), "t");
}

TEST_F(supervision_test, leaves_few_ticks_for_many_deadlines_that_end_early) {
  script.run = [](service_context& x) -> waiting<void> {
    for (;;) {
      auto call = x.call(std::chrono::years{1});
      std::ignore = co_await call.read_local(fetch_control{});
      co_await x.sleep_for(seconds{1});
    }
  };
  add();
  start();
  for (int i = 0; i < 100; ++i) {
    ASSERT_EQ(std::exchange(node.queries, {}).size(), 1U);
    settle();
    pass(seconds{1});
  }
  EXPECT_EQ(sched.clock().schedule().size(), 1U);
}

TEST_F(supervision_test, wakes_once_for_the_requests_of_one_batch) {
  script.run = [this](service_context& x) -> waiting<void> {
    for (;;) {
      co_await x.wait_for_work();
      script.events += 'w';
    }
  };
  const auto handle = add();
  start();
  for (const char name : {'a', 'b'})
    handle.tell([name](scripted_service& x) {
      x.note(name);
      x.wake();
    });
  EXPECT_EQ(events(), "+r>abw");
}

TEST_F(supervision_test, restarts_after_growing_pauses_and_keeps_events) {
  const auto handle = add();
  start();
  EXPECT_EQ(events(), "+r>");
  for (const auto pause : {250, 500, 1'000}) {
    handle.ask(fail);
    handle.tell(note('a'));
    handle.ask(note('x'));
    EXPECT_EQ(events(), "-r");
    EXPECT_EQ(report().state, service_state::restarting);
    EXPECT_FALSE(handle.ask(note('x')));
    EXPECT_TRUE(handle.tell(note('b')));
    pass(milliseconds{pause - 1});
    EXPECT_EQ(report().backlog, 2U);
    EXPECT_EQ(events(), "");
    pass(milliseconds{1});
    EXPECT_EQ(events(), "+rab");
  }
  EXPECT_EQ(report().restarts, 3U);
  EXPECT_EQ(report().backlog, 0U);
  EXPECT_EQ(report().last_error.text, "broken");
  EXPECT_EQ(stats->value(counter::service_failures), 3U);
  EXPECT_EQ(stats->value(counter::service_requests_rejected), 6U);
}

TEST_F(supervision_test, ends_all_coroutines_and_responses_of_a_failed_run) {
  script.run = [this](service_context& x) -> waiting<void> {
    const auto waits = noting('?');
    auto call = x.call();
    std::ignore = co_await call.read_local(fetch_control{});
    script.events += 'c';
    throw std::runtime_error{"in a coroutine"};
  };
  const auto handle = add();
  start();
  handle.ask(fail);
  EXPECT_EQ(events(), "+r>!-r");
  pass(restart_pauses::first);
  ASSERT_EQ(node.queries.size(), 2U);
  node.queries[0] = nullptr;
  EXPECT_EQ(events(), "+r");
  node.queries[1] = nullptr;
  EXPECT_EQ(events(), "c!-r");
  EXPECT_EQ(report().last_error.text, "in a coroutine");
}

TEST_F(supervision_test, lets_the_start_wait_for_a_run_that_is_prepared) {
  auto attempts = 0;
  script.prepare = [&](service_context& x) -> waiting<void> {
    co_await x.sleep_for(seconds{1});
    if (++attempts == 1)
      throw 1;
  };
  add().tell(note('a'));
  start();
  pass(seconds{1});
  pass(restart_pauses::first);
  EXPECT_EQ(events(), "+r-r+r");
  pass(seconds{1});
  EXPECT_EQ(events(), ">a");
}

TEST_F(supervision_test, rejects_requests_beyond_the_limit_of_the_mailbox) {
  const auto most = row_of(service_id::repairs).mailbox_max;
  const auto handle = add();
  start();
  EXPECT_TRUE(handle.tell(note('a'), most - 1));
  EXPECT_FALSE(handle.tell(note('x'), 2));
  EXPECT_TRUE(handle.tell(note('b')));
  EXPECT_FALSE(handle.ask([answer = noting('?')](scripted_service&) {}));
  EXPECT_EQ(events(), "+r>!ab");
  EXPECT_TRUE(handle.tell(note('c'), most + 1));
  stop(seconds{1});
  EXPECT_FALSE(handle.tell(note('x')));
  EXPECT_EQ(events(), "c-r.");
}

TEST_F(supervision_test, returns_the_result_or_the_exception_of_a_job) {
  script.run = [this](service_context& x) -> waiting<void> {
    script.events
      += co_await x.run_blocking([](const std::stop_token&) { return 'j'; });
    co_await x.run_blocking(
      [](const std::stop_token&) { throw std::runtime_error{"in a job"}; });
  };
  add();
  start();
  EXPECT_EQ(events(), "+r>j-r");
  EXPECT_EQ(report().last_error.text, "in a job");
}

TEST_F(supervision_test, stops_only_after_a_job_has_ended) {
  script.finish = [this](service_context& x) -> waiting<void> {
    x.start(x.run_blocking([this](const std::stop_token& stop) {
      script.events += stop.stop_requested() ? 'j' : '?';
    }));
    co_await x.sleep_for({});
  };
  add();
  start();
  stop(seconds{1});
  EXPECT_EQ(events(), "+r>-rj.");
}

TEST_F(supervision_test, cuts_the_last_work_short_at_the_deadline) {
  script.finish = [](service_context& x) { return x.sleep_for(seconds{9}); };
  add();
  start();
  stop(seconds{2});
  pass(milliseconds{1'999});
  EXPECT_EQ(events(), "+r>");
  pass(milliseconds{1});
  EXPECT_EQ(events(), "-r.");
}

TEST_F(supervision_test, does_not_restart_a_service_that_has_stopped) {
  const auto handle = add();
  start();
  handle.ask(fail);
  stop(seconds{1});
  pass(restart_pauses::longest);
  EXPECT_EQ(events(), "+r>-r.");
}

TEST(service_status_test, calls_a_service_stuck_after_one_long_step) {
  const auto& row = row_of(service_id::retention);
  service_status x{row, nullptr};
  const auto began = service_status::clock::now();
  x.state = service_state::running;
  EXPECT_EQ(x.report(began + std::chrono::days{1}).state, x.state);
  for (auto* since : {&x.handler_began, &x.job_began}) {
    *since = began;
    const auto limit = began + row.step_time_max;
    EXPECT_EQ(x.report(limit).state, service_state::running);
    EXPECT_EQ(x.report(limit + seconds{1}).state, service_state::stuck);
    *since = service_status::never;
  }
}

TEST_F(supervision_test, settles_behind_its_mailbox_and_only_while_it_runs) {
  const auto handle = add();
  ask_to_settle(seconds{1});
  start();
  EXPECT_EQ(events(), "!+r>");
  handle.tell(note('a'));
  ask_to_settle(seconds{1});
  EXPECT_EQ(events(), "a=");
}

TEST_F(supervision_test, settles_when_the_earlier_work_has_ended) {
  open_work work;
  script.settle = [&](settling& x) { return x.until_ended("work", work); };
  add();
  start();
  const auto first = work.begin();
  const auto second = work.begin();
  ask_to_settle(seconds{1});
  work.begin();
  work.end(second);
  pass(milliseconds{100});
  EXPECT_EQ(events(), "+r>");
  work.end(first);
  pass(milliseconds{100});
  EXPECT_EQ(events(), "=");
}

TEST_F(supervision_test, names_the_first_lag_at_the_deadline) {
  script.settle = [](settling& x) -> waiting<void> {
    co_await x.until("first", [] { return true; });
    co_await x.until("second", [] { return false; });
    co_await x.until("third", [] { return false; });
  };
  add();
  start();
  ask_to_settle(seconds{1});
  pass(milliseconds{900});
  EXPECT_EQ(events(), "+r>");
  pass(milliseconds{200});
  EXPECT_EQ(events(), "second");
}

TEST_F(supervision_test, does_not_wait_for_work_that_is_paused) {
  script.settle = [](settling& x) {
    return x.until("work", [] { return false; }, [] { return true; });
  };
  add();
  start();
  ask_to_settle(seconds{1});
  EXPECT_EQ(events(), "+r>~");
}

TEST_F(supervision_test, settles_when_a_queue_has_only_later_items) {
  auto oldest = sys.clock().now();
  script.settle = [&](settling& x) {
    return x.until_taken(
      "queue", [&] { return (sys.clock().now() - oldest) / milliseconds{1}; });
  };
  add();
  start();
  ask_to_settle(seconds{1});
  pass(milliseconds{100});
  EXPECT_EQ(events(), "+r>");
  oldest += milliseconds{2};
  pass(milliseconds{100});
  EXPECT_EQ(events(), "=");
}

TEST(restart_pauses_test, has_a_limit_and_forgets_old_failures) {
  restart_pauses x;
  restart_pauses::clock::time_point now;
  for (int i = 0; i < 100; ++i)
    now += x.after_failure(now);
  EXPECT_EQ(x.after_failure(now), restart_pauses::longest);
  EXPECT_EQ(x.after_failure(now + restart_pauses::recovery_time),
            restart_pauses::first);
}

} // namespace
} // namespace jindou::actors
