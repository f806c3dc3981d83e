// Tests the services that read the store themselves, with a virtual clock.

#include "actors/services/supervision/service_host.hpp"
#include "apps/node/repair/repairer.hpp"
#include "apps/node/wiring/search/message_scans.hpp"
#include "apps/node/wiring/search/search_service.hpp"
#include "storage/repair/repair_record.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/support/caught_lines.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <stdexcept>
#include <vector>

namespace jindou::app {

namespace {

/// Keeps the queries, so that a test chooses when they get their responses.
class late_applier_port final : public actors::node_port {
public:
  late_applier_port() : node_port(std::make_shared<slot_map>()) {
    // nop
  }

  void ask_applier(look_up_ptr query) override {
    queries.push_back(std::move(query));
  }

  void propose(propose_ptr, reply_ptr<actors::applied_list>) override {
    ADD_FAILURE();
  }

  std::vector<look_up_ptr> queries;
};

class store_services_test : public test::actor_fixture {
protected:
  store_services_test() {
    EXPECT_EQ(store.open(), "");
    test::edit(store.drv.options.config)->search.on = true;
    host.emplace(sys, node, store.drv.options.config, stats);
  }

  ~store_services_test() override {
    host.reset();
    settle();
  }

  void start(actors::node_part part) {
    host->start(
      part, make_reply<void>([](const result<void>& x) { EXPECT_TRUE(x); }));
    settle();
  }

  template <class T>
  reply_ptr<T> noting_outcome() {
    return make_reply<T>([this](const result<T>& x) {
      outcomes.push_back(x ? errc::none : x.error());
    });
  }

  template <class Service>
  void fail(const actors::service_handle<Service>& x) {
    x.tell([](Service&) { throw std::runtime_error{"broken"}; });
    settle();
  }

  void start_search() {
    const auto now = [] { return std::int64_t{100'000}; };
    index = host->add<search_service>(
      actors::service_id::search,
      search_parts{store.drv.options.config,
                   {store.folder.path(), "store", {}, 0, now},
                   health,
                   stats,
                   status});
    start(actors::node_part::pools);
  }

  void search(int count) {
    for (int i = 0; i < count; ++i)
      index.ask([answer = noting_outcome<text_hits>()](search_service& to) {
        to.ask({{}, answer});
      });
    settle();
  }

  /// Says that no group has applied anything.
  void respond_to_index() {
    while (!node.queries.empty()) {
      for (const auto& x : std::exchange(node.queries, {})) {
        const auto& request = std::get<log_page_request>(x->what);
        request.answer->answer(request.page);
      }
      settle();
    }
  }

  test::caught_lines quiet;
  test::member_store store;
  std::vector<errc> outcomes;
  late_applier_port node;
  metrics_ptr stats = std::make_shared<metrics>();
  storage::store_health health;
  published_search_status status;
  std::optional<actors::service_host> host;
  actors::service_handle<search_service> index;
};

} // namespace

TEST_F(store_services_test, search_serves_its_mailbox_while_the_index_waits) {
  start_search();
  search(129);
  EXPECT_EQ(node.queries.size(), 1U);
  EXPECT_EQ(outcomes, std::vector{errc::busy});
  respond_to_index();
  EXPECT_EQ(std::ranges::count(outcomes, errc::none), 128);
}

TEST_F(store_services_test, search_stops_without_the_response_of_the_applier) {
  start_search();
  search(1);
  ASSERT_TRUE(outcomes.empty());
  host->stop(actors::node_part::pools,
             sys.clock().now() + std::chrono::hours{1}, noting_outcome<void>());
  settle();
  EXPECT_EQ(outcomes, (std::vector{errc::lost, errc::none}));
}

TEST_F(store_services_test, search_ignores_the_responses_for_a_failed_run) {
  start_search();
  search(1);
  fail(index);
  EXPECT_EQ(outcomes, std::vector{errc::lost});
  pass(std::chrono::seconds{1});
  search(1);
  EXPECT_EQ(node.queries.size(), 2U);
  respond_to_index();
  EXPECT_EQ(outcomes, (std::vector{errc::lost, errc::none}));
}

TEST_F(store_services_test, runs_a_limited_number_of_scans_at_once) {
  const auto scans = host->add<message_scans>(actors::service_id::message_scans,
                                              store.folder.path());
  start(actors::node_part::pools);
  for (int round = 0; round < 2; ++round) {
    scans.ask([this](message_scans& to) {
      for (int i = 0; i < 5; ++i)
        to.start(
          {.number = "n", .answer = noting_outcome<message_scan_page>()});
    });
    settle();
    EXPECT_EQ(std::exchange(outcomes, {}),
              (std::vector{errc::busy, errc::none, errc::none, errc::none,
                           errc::none}));
  }
}

TEST_F(store_services_test, repair_knows_the_links_after_a_restart) {
  std::vector<std::uint64_t> answered;
  const repairer_options options{
    store.tables.path,
    std::make_shared<storage::damage_list>(),
    stats,
    [&answered](const std::vector<peer::batch>& x) {
      answered.push_back(x.at(0).epoch);
    },
    {},
    [](const storage::error& e) { ADD_FAILURE() << e.context; }};
  const auto service
    = host->add<repairer>(actors::service_id::message_repair, options);
  const auto transport = repair_receiver(service, options.links);
  const auto ask = [&](std::uint64_t epoch) {
    transport.take({2,
                    epoch,
                    peer::service::repair,
                    {storage::encode_repair(
                      {storage::repair_record::kind::wanted, {9, 1}})}});
    settle();
  };
  start(actors::node_part::store);
  transport.link({2, 7, true, 1, {}, {true, true, true, true}});
  ask(7);
  fail(service);
  ask(7);
  pass(std::chrono::seconds{1});
  EXPECT_EQ(answered, (std::vector<std::uint64_t>{7, 7}));
  transport.link({2, 7, false});
  ask(7);
  transport.link({2, 8, true, 1, {}, {true, true, true, true}});
  ask(7);
  ask(8);
  EXPECT_EQ(answered, (std::vector<std::uint64_t>{7, 7, 8}));
}

} // namespace jindou::app
