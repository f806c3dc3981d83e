#include "actors/pools/resident.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <vector>

namespace jindou::actors {

namespace {

using recorder_actor
  = caf::typed_actor<caf::reacts_to<int>, caf::reacts_to<caf::close_atom>,
                     caf::replies_to<caf::get_atom>::with<int>>;

struct recorder_state {
  /// Each number, with a plus if more messages were waiting.
  std::string* seen = nullptr;
};

using recorder_pointer = resident_pointer<recorder_actor, recorder_state>;

void record_number(recorder_pointer self, const int& x) {
  if (x < 0)
    throw std::runtime_error{"not guarded"};
  *self->state.seen += std::to_string(x) + (self->more_waits() ? "+" : " ");
}

recorder_actor::behavior_type recorder(recorder_pointer self,
                                       std::string* seen) {
  self->state.seen = seen;
  self->handle_directly<record_number>();
  return {
    [seen](int) { *seen += "behavior "; },
    [self](caf::close_atom) { self->quit(); },
    [](caf::get_atom) { return 1; },
  };
}

struct stepwise_config : caf::actor_system_config {
  stepwise_config() {
    set("scheduler.policy", caf::atom("testing"));
  }
};

struct resident_test : testing::Test {
  void send_all(const std::vector<int>& numbers) const {
    for (auto x : numbers)
      caf::anon_send(aut.handle, x);
  }

  void TearDown() override {
    caf::anon_send_exit(aut.handle, caf::exit_reason::user_shutdown);
    scheduler.run();
  }

  std::string seen;
  stepwise_config config;
  caf::actor_system system{config};
  caf::scheduler::test_coordinator& scheduler
    = dynamic_cast<caf::scheduler::test_coordinator&>(system.scheduler());
  resident_ref<recorder_actor> aut
    = ref_of<recorder_state>(system.spawn<caf::lazy_init>(recorder, &seen));
};

} // namespace

TEST_F(resident_test, keeps_the_order_when_messages_arrive_between_runs) {
  send_all({1, 2, 3});
  scheduler.run_once();
  EXPECT_EQ(seen, "1+");
  send_all({4});
  scheduler.run();
  send_all({5});
  EXPECT_EQ(scheduler.run(), 1U);
  EXPECT_EQ(seen, "1+2+3+4 5 ");
}

TEST_F(resident_test, rejects_the_requests_that_wait_when_it_quits) {
  caf::scoped_actor asker{system};
  caf::anon_send(aut.handle, caf::close_atom::value);
  auto response
    = asker->request(aut.handle, caf::infinite, caf::get_atom::value);
  scheduler.run();
  EXPECT_TRUE(aut.lease->closed());
  caf::error why;
  response.receive([](int) {}, [&](const caf::error& x) { why = x; });
  EXPECT_EQ(why, caf::sec::request_receiver_down);
}

TEST_F(resident_test, ends_if_a_direct_handler_lets_an_exception_escape) {
  send_all({1, -1, 2});
  scheduler.run();
  EXPECT_EQ(seen, "1+");
  EXPECT_TRUE(aut.lease->closed());
}

} // namespace jindou::actors
