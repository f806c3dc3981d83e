#include "actors/pools/channel/members/channel_lists.hpp"
#include "messages/catalog/command.hpp"
#include "tests/support/recording_session.hpp"

#include <gtest/gtest.h>

namespace jindou::actors {
namespace {

class channel_lists_test : public testing::Test {
protected:
  channel_lists_test() {
    aut.key = {channel_type::data, "d"};
  }

  void put_on(command::list list, std::vector<std::string> uids,
              errc outcome = errc::none) {
    command::members_add add;
    add.list = list;
    add.uids = std::move(uids);
    command::applied res;
    res.error = outcome;
    aut.edit(std::vector<command::any>{add}, std::vector{res}, true);
  }

  test::counting_io io;
  session_ptr ann = test::logged_in_session(7, "ann", io);
  channel_lists aut;
};

TEST_F(channel_lists_test, applies_only_successful_commands) {
  put_on(command::list::subscriber, {"ann"});
  put_on(command::list::subscriber, {"bob"}, errc::too_large);
  EXPECT_TRUE(aut.facts_of("ann").subscribed);
  EXPECT_FALSE(aut.facts_of("bob").subscribed);
}

TEST_F(channel_lists_test, removes_a_denied_listener) {
  using command::channel_flags::public_read;
  const command::any open
    = command::flags_put{aut.key, public_read, public_read};
  aut.edit({&open, 1}, std::vector<command::applied>(1), true);
  subscription x{aut.key, "ann", 7, true, ann};
  ASSERT_EQ(aut.subscribe(x), errc::none);
  EXPECT_TRUE(aut.has_listeners());
  put_on(command::list::deny, {"ann"});
  EXPECT_FALSE(aut.has_listeners());
}

TEST_F(channel_lists_test, admits_a_stranger_only_with_public_read) {
  using command::channel_flags::public_read;
  subscription x{aut.key, "ann", 7, true, ann};
  ASSERT_EQ(aut.subscribe(x), errc::not_subscribed);
  EXPECT_FALSE(aut.has_listeners());
  for (const auto values : {public_read, 0U}) {
    const command::any put = command::flags_put{aut.key, public_read, values};
    aut.edit({&put, 1}, std::vector<command::applied>(1), true);
    EXPECT_FALSE(aut.has_listeners());
    EXPECT_EQ(aut.subscribe(x),
              values != 0 ? errc::none : errc::not_subscribed);
  }
}

TEST_F(channel_lists_test, observers_receive_and_take_no_part) {
  using uid_list = std::vector<std::string>;
  aut.key = {channel_type::group, "g"};
  channel_view view;
  view.subscribers = {"ann", "bob"};
  view.observers = {"oli"};
  aut.assign(view, true);
  const auto after = [this](const command::any& x) {
    aut.edit({&x, 1}, std::vector<command::applied>(1), true);
    return std::pair{*aut.receivers(true).at(0), *aut.participants().at(0)};
  };
  const auto lists = [](uid_list receivers, uid_list participants) {
    return std::pair{std::move(receivers), std::move(participants)};
  };
  EXPECT_EQ(after(command::observers_add{aut.key, {"pia", "bob"}}),
            lists({"ann", "bob", "oli", "pia"}, {"ann"}));
  EXPECT_TRUE(aut.facts_of("bob").observer);
  EXPECT_FALSE(aut.facts_of("bob").subscribed);
  EXPECT_EQ(after(command::members_add{aut.key, {}, true, {"bob"}}),
            lists({"bob", "oli", "pia"}, {"bob"}));
  EXPECT_TRUE(aut.facts_of("bob").subscribed);
  EXPECT_EQ(after(command::observers_remove{aut.key, {"bob", "oli"}}),
            lists({"bob", "pia"}, {"bob"}));
  EXPECT_EQ(after(command::members_clear{aut.key}), lists({"pia"}, {}));
  EXPECT_EQ(after(command::members_remove{aut.key, {}, {"pia"}}),
            lists({}, {}));
  EXPECT_FALSE(aut.facts_of("pia").observer);
}

TEST_F(channel_lists_test, keeps_lanes_while_a_push_is_in_flight) {
  channel_view view;
  for (std::size_t i = 0; i < 3 * limits::receivers_per_push_max; ++i)
    view.subscribers.push_back(std::to_string(i));
  aut.assign(view, false);
  EXPECT_EQ(aut.receivers(false).size(), 1u);
  EXPECT_EQ(aut.receivers(true).size(), 3u);
}

} // namespace
} // namespace jindou::actors
