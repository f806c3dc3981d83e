// Tests the service `webhooks` in its actor, with a virtual clock.

#include "actors/http/webhooks/reporter.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/unit/actors/services/unused_node.hpp"

#include <stdexcept>
#include <string>
#include <vector>

namespace jindou::actors::webhooks {
namespace {

class reporter_test : public test::actor_fixture {
protected:
  using texts = std::vector<std::string>;

  reporter_test() {
    feed_services of;
    of.stats = stats;
    of.post = [this](hook which, const std::string& body, response_fun done) {
      (which == hook::data_source ? account_requests : hanging)
        .push_back(std::move(done));
      if (which == hook::online_status)
        posted.push_back(body);
    };
    destinations all;
    all.urls[index_of(hook::online_status)].emplace();
    all.urls[index_of(hook::data_source)].emplace();
    to = host->add<reporter>(service_id::webhooks, of, all, memory,
                             std::make_shared<hook_health>(all, stats));
    memory->inbox.wake = [this] { to.tell([](reporter& x) { x.wake(); }); };
    host->start(node_part::store, noting(started));
    settle();
  }

  ~reporter_test() override {
    host.reset();
    settle();
  }

  static reply_ptr<void> noting(bool& done) {
    return make_reply<void>(
      [&done](const result<void>& x) { done = static_cast<bool>(x); });
  }

  void wait(std::int64_t ms) {
    for (settle(); ms > 0; ms -= 50)
      pass(std::chrono::milliseconds{50});
  }

  void respond(std::vector<response_fun>& requests, const char* body = "") {
    for (const auto& done : std::exchange(requests, {}))
      done({200, body});
    settle();
  }

  void change(const char* uid, std::uint64_t number, bool online) {
    presence->on_own_change({uid, {connection_id_of(1, 0, number)}, online});
    settle();
  }

  bool started = false, drained = false;
  unused_node node;
  metrics_ptr stats = std::make_shared<metrics>();
  reporter_memory_ptr memory = std::make_shared<reporter_memory>();
  std::shared_ptr<presence_inlet> presence = presence_inlet_of(memory, stats);
  std::optional<service_host> host{std::in_place, sys, node,
                                   shared_options{option_values{}}, stats};
  service_handle<reporter> to;
  std::vector<response_fun> account_requests, hanging;
  texts posted;
};

TEST_F(reporter_test, starts_as_soon_as_the_accounts_are_loaded) {
  EXPECT_FALSE(started);
  respond(account_requests, R"(["bot"])");
  EXPECT_TRUE(started);
  EXPECT_TRUE(memory->accounts->contains("bot"));
}

TEST_F(reporter_test, starts_although_the_back_end_hangs) {
  wait(1'900);
  EXPECT_FALSE(started);
  wait(200);
  EXPECT_TRUE(started);
}

TEST_F(reporter_test, drains_the_logouts_without_waiting_for_a_timer) {
  respond(account_requests, "[]");
  change("ann", 1, true);
  respond(hanging);
  change("ann", 1, false);
  to.ask([done = noting(drained)](reporter& x) { x.drain(done); });
  settle();
  EXPECT_FALSE(drained);
  respond(hanging);
  EXPECT_TRUE(drained);
  EXPECT_EQ(posted, (texts{R"(["ann-0-1-1-1-1"])", R"(["ann-0-0-1-0-0"])"}));
}

TEST_F(reporter_test, knows_sessions_and_accounts_after_a_failure) {
  respond(account_requests, R"(["bot"])");
  change("ann", 1, true);
  to.ask([](reporter&) { throw std::runtime_error{"broken"}; });
  settle();
  posted.clear();
  respond(hanging); // The failed run gets no response.
  change("ann", 2, true);
  EXPECT_TRUE(memory->accounts->contains("bot"));
  wait(300);
  EXPECT_EQ(posted, texts{R"(["ann-0-1-2-2-2","ann-0-1-1-2-2"])"});
}

} // namespace
} // namespace jindou::actors::webhooks
