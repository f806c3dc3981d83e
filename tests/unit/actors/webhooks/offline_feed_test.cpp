#include "actors/http/webhooks/offline_feed.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

namespace jindou::actors::webhooks {

class offline_feed_test : public feed_world {
protected:
  offline_feed_test() {
    start();
  }

  void start() {
    restart(std::make_unique<offline_feed>(services, logs_now(hook::offline)));
  }

  texts receivers_of(channel_key to) {
    taken.clear();
    store(1, "m", std::move(to));
    pass(100);
    return taken.empty() ? texts{"no report"}
                         : taken[0]["to_uids"].get<texts>();
  }

  void add_unlogged(const char* number, message_seq seq,
                    std::string_view payload = {}) {
    push_content x{{channel_type::temp, "t"}, "t", {}};
    auto& m = x.items.emplace_back().stored;
    m.body.client_msg_no = number;
    m.body.payload = payload;
    m.seq = seq;
    m.time = static_cast<std::uint64_t>(now);
    static_cast<offline_feed&>(*tested).add(
      x, {std::make_shared<texts>(texts{"ben"})});
  }

  /// A payload whose JSON takes a quarter of `offline_feed::bytes_max`.
  const std::string large = std::string(offline_feed::bytes_max / 16 * 3, 'x');
};

TEST_F(offline_feed_test, lists_offline_receivers_except_the_sender) {
  using namespace channel_type;
  subscribers["g"] = {"____system", "ann", "ben", "cat"};
  subscribers["eve"] = {"cat", "eve"};
  masters = {"ben"};
  EXPECT_EQ(receivers_of({group, "g"}), texts{"cat"});
  EXPECT_EQ(receivers_of({group, "g____cmd"}), texts{"cat"});
  EXPECT_EQ(receivers_of({visitors, "eve"}), (texts{"cat", "eve"}));
  EXPECT_EQ(receivers_of({customer_service, "dan|shop"}), texts{"dan"});
  EXPECT_EQ(receivers_of({person, "ann@cat____cmd"}), texts{"cat"});
  EXPECT_EQ(receivers_of({agent, "ann@bot"}), texts{"no report"});
  EXPECT_EQ(receivers_of({person, "ann@ben"}), texts{});
  masters.insert("ann");
  EXPECT_EQ(receivers_of({person, "ann@ben"}), texts{"no report"});
}

TEST_F(offline_feed_test, reads_a_list_in_pages_and_once_until_it_changes) {
  for (std::size_t i = 0; i <= receiver_lists::page_size; ++i)
    subscribers["g"].insert(std::to_string(i));
  channel_key g{channel_type::group, "g"};
  store(1, "beside", g);
  EXPECT_EQ(receivers_of(g).size(), receiver_lists::page_size + 1);
  receivers_of(g);
  EXPECT_EQ(list_reads, 2U);
  subscribers["g"] = {"new"};
  ++list_version;
  EXPECT_EQ(receivers_of(g), texts{"new"});
}

TEST_F(offline_feed_test, checks_who_is_offline_at_each_attempt) {
  subscribers["g"] = {"ben", "cat"};
  masters = {"ben"};
  status = 500;
  receivers_of({channel_type::group, "g"});
  masters = {"cat"};
  status = 200;
  pass(1'000);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(taken[0]["to_uids"].get<texts>(), texts{"ben"});
}

TEST_F(offline_feed_test, tries_for_five_minutes_and_counts_what_it_drops) {
  store(1, "bad");
  pass(299'000);
  store(1, "good");
  pass(1'000);
  EXPECT_EQ(delivered(), texts{"good"});
  EXPECT_EQ(tested->backlog().lag_ms, 300'000);
  EXPECT_EQ(count(counter::webhook_offline_dropped), 0U);
  pass(3'000);
  start();
  EXPECT_EQ(count(counter::webhook_offline_dropped), 1U);
  EXPECT_EQ(delivered(), texts{"good"});
}

TEST_F(offline_feed_test, keeps_its_position_in_front_of_what_has_failed) {
  for (auto number : {"a", "bad", "c"})
    store(1, number);
  pass(3'000);
  status_of_bad = 200;
  start();
  EXPECT_EQ(delivered(), (texts{"a", "c", "bad", "c"}));
}

TEST_F(offline_feed_test, loses_nothing_when_the_lead_goes_and_comes_back) {
  status = 500;
  store(1, "a");
  pass(100);
  logs[1].led = false;
  status = 200;
  pass(3'000);
  EXPECT_EQ(delivered(), texts{});
  logs[1].led = true;
  pass(1'000);
  EXPECT_EQ(delivered(), texts{"a"});
}

TEST_F(offline_feed_test, leaves_half_of_the_connections_to_others) {
  status = hang;
  for (int i = 0; i < 80; ++i)
    store(1, "m");
  pass(1'000);
  EXPECT_EQ(hanging.size(), services.config->webhook.pool_size / 2);
}

TEST_F(offline_feed_test, reads_no_further_than_its_window_but_past_bad_ones) {
  status_of_bad = hang;
  for (int i = 0; i < 4; ++i)
    store(1, "bad").stored.body.payload = large;
  pass(100);
  store(2, "later");
  pass(1'000);
  EXPECT_EQ(delivered(), texts{});
  hanging.at(0)({400});
  pass(100);
  EXPECT_EQ(delivered(), texts{"later"});
  EXPECT_EQ(count(counter::webhook_offline_dropped), 1U);
}

TEST_F(offline_feed_test, tries_once_what_is_not_stored) {
  status = 500;
  add_unlogged("typing", 0);
  add_unlogged("listed", 1);
  store(1, "listed").stored.body.flags = command::append_flags::no_fan_out;
  pass(0);
  status = 200;
  pass(2'000);
  EXPECT_EQ(delivered(), texts{"listed"});
  EXPECT_EQ(count(counter::webhook_offline_dropped), 1U);
}

TEST_F(offline_feed_test, limits_the_memory_of_unlogged_reports) {
  for (int i = 0; i < 6; ++i)
    add_unlogged("typing", 0, large);
  EXPECT_EQ(count(counter::webhook_offline_dropped), 2U);
}

} // namespace jindou::actors::webhooks
