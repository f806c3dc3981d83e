#include "actors/http/webhooks/changes/change_feed.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

namespace jindou::actors::webhooks {

class change_feed_test : public feed_world {
protected:
  void start(hook which = hook::edited) {
    restart(std::make_unique<change_feed>(services, which, logs_now(which)));
  }

  void store_edited(group_id group, const texts& numbers) {
    for (const auto& number : numbers)
      edit(store(group, "original"), number);
  }

  /// All these chats are in one Raft group.
  void edit_in(const std::string& chat, const std::string& number) {
    edit(store(1, "original", {channel_type::group, chat}), number);
  }
};

TEST_F(change_feed_test, reports_each_new_edit_once_in_its_latest_state) {
  store_edited(1, {"before the start"});
  start();
  status = 503;
  auto& x = store(1, "original");
  edit(x, "first");
  remove({&store(1, "deleted")});
  pass(2'000);
  EXPECT_EQ(tested->backlog().lag_ms, 2'000);
  edit(x, "hi");
  status = 200;
  pass(10'000);
  ASSERT_EQ(delivered(), texts{"hi"});
  EXPECT_EQ(taken[0][0]["version"], "2");
  EXPECT_EQ(taken[0][0]["payload"], "aGk=");
  EXPECT_EQ(tested->backlog().lag_ms, 0);
  EXPECT_EQ(tested->backlog().waiting, 0U);
}

TEST_F(change_feed_test, does_not_read_a_log_without_new_entries) {
  start();
  store_edited(1, {"a"});
  EXPECT_EQ(reads_while_idle(), 0U);
  store_edited(2, {"b"});
  pass(500);
  EXPECT_EQ(delivered(), (texts{"a", "b"}));
}

TEST_F(change_feed_test, loses_no_deletion_of_an_entry_that_it_sent_in_part) {
  test::edit(services.config)->webhook.msg_notify_event_count_per_push = 2;
  start(hook::deleted);
  remove({&store(1, "a"), &store(1, "b"), &store(1, "c")});
  status = hang;
  pass(1'000);
  hanging.at(0)({200});
  pass(2'000);
  status = 200;
  start(hook::deleted);
  pass(2'000);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[1].size(), 1U);
  EXPECT_FALSE(taken[1][0].contains("payload"));
  start(hook::deleted);
  pass(2'000);
  EXPECT_EQ(taken.size(), 2U) << "the position was saved";
}

TEST_F(change_feed_test, reports_a_group_only_while_it_leads_it) {
  start();
  logs[1].led = false;
  store_edited(1, {"one"});
  store_edited(2, {"two"});
  pass(2'000);
  EXPECT_EQ(delivered(), texts{"two"});
  logs[1].led = true;
  pass(2'000);
  EXPECT_EQ(delivered(), (texts{"two", "one"}));
}

TEST_F(change_feed_test, a_rejected_event_holds_its_chat_until_it_is_skipped) {
  start();
  store_edited(1, {"a", "b", "bad", "c"});
  pass(1'000);
  store_edited(2, {"other"});
  pass(70'000);
  EXPECT_EQ(delivered(), (texts{"a", "b", "other"}));
  EXPECT_EQ(tested->backlog().lag_ms, 71'000);
  test::edit(services.config)->webhook.refusals_max = 3;
  pass(1'000);
  EXPECT_EQ(delivered(), (texts{"a", "b", "other", "c"}));
  EXPECT_EQ(count(counter::webhook_notify_dropped), 1U);
  EXPECT_EQ(tested->backlog().lag_ms, 0);
}

TEST_F(change_feed_test, a_rejected_event_holds_back_no_other_chat) {
  start();
  edit_in("held", "bad");
  edit_in("free", "a");
  edit_in("held", "later");
  pass(5'000);
  for (int i = 0; i < 150; ++i) // They fill more than one page.
    remove({&store(1, "of the other hook")});
  edit_in("held", "last");
  edit_in("free", "b");
  EXPECT_EQ(settle(), "postponed");
  EXPECT_EQ(delivered(), (texts{"a", "b"}));
  EXPECT_EQ(tested->backlog().lag_ms, 5'000);
  status_of_bad = 200;
  pass(70'000);
  edit_in("held", "new");
  EXPECT_EQ(settle(), "done");
  EXPECT_EQ(delivered(), (texts{"a", "b", "bad", "later", "last", "new"}));
  EXPECT_EQ(tested->backlog().lag_ms, 0);
}

TEST_F(change_feed_test, loses_no_event_of_a_held_chat_in_a_restart) {
  start();
  edit_in("held", "bad");
  edit_in("free", "a");
  pass(5'000);
  status_of_bad = 200;
  start();
  pass(5'000);
  EXPECT_EQ(delivered(), (texts{"a", "bad", "a"}));
}

TEST_F(change_feed_test, holds_few_chats_while_every_request_is_rejected) {
  start();
  status = 500;
  for (int i = 0; i < 100; ++i)
    edit_in(std::to_string(i), "x");
  pass(200'000);
  requests = 0;
  pass(60'000);
  EXPECT_LT(requests, 200U);
  status = 200;
  pass(70'000);
  EXPECT_EQ(delivered().size(), 100U);
}

TEST_F(change_feed_test, skips_nothing_while_the_back_end_is_down) {
  test::edit(services.config)->webhook.refusals_max = 1;
  start();
  status = 503;
  store_edited(1, {"a", "b"});
  pass(60'000);
  EXPECT_LT(requests, 70U);
  status = 200;
  pass(6'000);
  EXPECT_EQ(delivered(), (texts{"a", "b"}));
}

TEST_F(change_feed_test, saves_its_position_where_retention_does_not_look) {
  start();
  ASSERT_TRUE(tested->started());
  for (const auto& [name, value] : logs[1].values)
    EXPECT_FALSE(name.starts_with("webhook ")) << name;
}

TEST_F(change_feed_test, settles_before_its_interval_and_without_its_back_end) {
  start();
  store_edited(1, {"a"});
  EXPECT_EQ(settle(), "done");
  EXPECT_EQ(delivered(), texts{"a"});
  status = 503;
  store_edited(2, {"b"});
  EXPECT_EQ(settle(), "postponed");
}

} // namespace jindou::actors::webhooks
