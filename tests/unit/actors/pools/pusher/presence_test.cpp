#include "actors/pools/pusher/presence.hpp"
#include "actors/sessions/session_table.hpp"
#include "tests/support/recording_session.hpp"

#include <gtest/gtest.h>

namespace jindou::actors {
namespace {

/// Ann has a master device online, Bob has a slave device online, and Cat has
/// no session.
class presence_test : public testing::Test {
protected:
  presence_test() {
    log_in(1, "ann", device_level::master);
    log_in(2, "bob", device_level::slave);
    content->items.resize(1);
    push.content = content;
    push.receivers = std::make_shared<std::vector<std::string>>(
      std::vector<std::string>{"ann", "bob", "cat"});
  }

  void log_in(connection_id id, std::string uid, device_level level) {
    auto x = std::make_shared<test::recording_session>(id, io);
    session_identity who;
    who.uid = std::move(uid);
    who.level = level;
    who.version = wire::latest_version;
    x->establish(who);
    logins.add(x);
  }

  session_table logins;
  test::counting_io io;
  std::shared_ptr<push_content> content = std::make_shared<push_content>();
  push_batch push;
  presence aut;
};

TEST_F(presence_test, user_without_a_master_device_is_offline) {
  aut.look(logins, push);
  EXPECT_EQ(aut.online.size(), 2u);
  EXPECT_EQ(aut.offline, 2u);
  log_in(3, "bob", device_level::master);
  aut.look(logins, push);
  EXPECT_EQ(aut.online.size(), 3u);
  EXPECT_EQ(aut.offline, 1u);
}

TEST_F(presence_test, own_messages_do_not_count_as_missed) {
  content->items[0].stored.body.from_uid = "cat";
  aut.look(logins, push);
  EXPECT_EQ(aut.offline, 1u);
}

TEST_F(presence_test, finds_the_only_connection_and_counts_none_as_offline) {
  push.only = 2;
  aut.look(logins, push);
  ASSERT_EQ(aut.online.size(), 1u);
  EXPECT_EQ(aut.online[0].who->uid, "bob");
  EXPECT_EQ(aut.offline, 0u);
}

TEST_F(presence_test, mobile_sdk_gets_events_only_after_an_opt_in) {
  auto phone = std::make_shared<test::recording_session>(3, io);
  session_identity who;
  who.uid = "cat";
  who.version = wire::latest_version;
  who.without_streams = true;
  phone->establish(who);
  logins.add(phone);
  aut.look(logins, push);
  EXPECT_EQ(aut.online.size(), 3U) << "a message";
  content->items.clear();
  content->event = std::make_shared<pushed_event>();
  aut.look(logins, push);
  EXPECT_EQ(aut.online.size(), 2U);
  phone->opted_in = true;
  aut.look(logins, push);
  EXPECT_EQ(aut.online.size(), 3U);
}

} // namespace
} // namespace jindou::actors
