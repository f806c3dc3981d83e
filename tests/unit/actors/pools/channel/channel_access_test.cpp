// Tests of access control in channels. A user's allow list and deny list apply
// to every channel type that addresses the user, and data channels can be
// restricted.

#include "messages/basics/hash.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/channel/channel_fixture.hpp"

using namespace jindou;
using namespace jindou::actors;

namespace flags = command::channel_flags;

namespace {

using uids = std::vector<std::string>;

} // namespace

class channel_access_test : public test::channel_fixture {
protected:
  errc verdict(const std::string& from, const channel_key& to,
               bool over_http = false) {
    pushes.clear();
    return settled(send(from, to, {message("x")}, over_http))->items[0].verdict;
  }

  /// Sets whether the user "mal" is on the allow list and the deny list of the
  /// user "ben", and invalidates the cached copies of these lists.
  void set_view_of_mal(const person_view& x) {
    script->persons[{"ben", "mal"}] = x;
    slots->cache_validity->raise(slot_of(hash_of_channel(1, "ben")));
  }

  const channel_key feed{channel_type::data, "feed"};
  /// All channels through which the user "mal" can send a message to the user
  /// "ben".
  const std::vector<channel_key> ways_to_ben{
    {channel_type::person, person_channel_id("mal", "ben")},
    {channel_type::agent, "mal@ben"},
    {channel_type::customer_service, "ben"},
    {channel_type::customer_service, "ben|shop"},
    {channel_type::visitors, "ben"},
  };
};

TEST_F(channel_access_test, rejects_a_denied_sender_in_every_channel_type) {
  script->channels[{channel_type::visitors, "ben"}].subscribers = {"mal"};
  for (const auto& way : ways_to_ben)
    for (auto& key : {way, channel_key{way.type, command_channel_id(way.id)}}) {
      SCOPED_TRACE(std::to_string(key.type) + " " + key.id);
      set_view_of_mal({});
      EXPECT_EQ(verdict("mal", key), errc::none);
      set_view_of_mal({.denied = true});
      EXPECT_EQ(verdict("mal", key), errc::denied);
      EXPECT_TRUE(pushes.empty());
      EXPECT_EQ(verdict("mal", key, true), errc::none) << "over HTTP";
      EXPECT_EQ(verdict("____system", key), errc::none);
      EXPECT_EQ(verdict("ben", key), errc::none) << "ben can still send";
    }
}

TEST_F(channel_access_test, checks_an_allow_list_that_is_not_empty) {
  test::edit(shared->config)->auth.whitelist_off_of_person = false;
  auto others = std::vector(ways_to_ben.begin() + 1, ways_to_ben.end() - 1);
  for (auto& key : others) {
    SCOPED_TRACE(std::to_string(key.type) + " " + key.id);
    set_view_of_mal({});
    EXPECT_EQ(verdict("mal", key), errc::none) << "staff and agents";
    set_view_of_mal({.allows_some = true});
    EXPECT_EQ(verdict("mal", key), errc::not_allowed);
    set_view_of_mal({.allowed = true, .allows_some = true});
    EXPECT_EQ(verdict("mal", key), errc::none);
  }
}

TEST_F(channel_access_test, exempts_subscribed_staff_from_the_allow_list) {
  test::edit(shared->config)->auth.whitelist_off_of_person = false;
  set_view_of_mal({.allows_some = true});
  channel_key key{channel_type::customer_service, "ben|shop"};
  group(key, {"mal"});
  EXPECT_EQ(verdict("mal", key), errc::none);
}

TEST_F(channel_access_test, limits_the_number_of_cached_senders) {
  channel_key key{channel_type::customer_service, "ben|shop"};
  for (int i = 0; i < 1'100; ++i)
    EXPECT_EQ(verdict("u" + std::to_string(i), key), errc::none);
  auto reads = script->reads;
  EXPECT_EQ(verdict("u1099", key), errc::none);
  EXPECT_EQ(script->reads, reads) << "recent senders are cached";
  EXPECT_EQ(verdict("u0", key), errc::none);
  EXPECT_EQ(script->reads, reads + 1) << "the first are forgotten";
}

// -- command channels ---------------------------------------------------------

TEST_F(channel_access_test, applies_bans_to_clients_in_command_channels) {
  channel_key commands{channel_type::group, command_channel_id(g.id)};
  group(g, {"m"});
  EXPECT_EQ(verdict("m", commands), errc::none);
  for (auto [flag, error] : {std::pair{flags::ban, errc::banned},
                             std::pair{flags::disband, errc::disbanded}}) {
    script->channels[g].flags = flags::exists | flag;
    slots->cache_validity->raise(slot_of(hash_of_channel(g.type, g.id)));
    EXPECT_EQ(verdict("m", commands), error);
    EXPECT_EQ(verdict("boss", commands, true), errc::none)
      << "commands of the back end";
  }
}

TEST_F(channel_access_test, lets_only_the_back_end_send_to_a_frozen_group) {
  const channel_key commands{channel_type::group, command_channel_id(g.id)};
  group(g, {"m"});
  script->channels[g].flags = flags::exists | flags::frozen | flags::read_only;
  for (const auto& to : {g, commands}) {
    EXPECT_EQ(verdict("m", to), errc::frozen);
    EXPECT_EQ(verdict("stranger", to), errc::not_subscribed);
    EXPECT_EQ(verdict("m", to, true), errc::none);
  }
}

// -- data channels ------------------------------------------------------------

TEST_F(channel_access_test, rejects_listeners_not_on_the_allow_list) {
  auto& x = script->channels[feed];
  x.flags = flags::public_read;
  x.subscribers = {"ann"};
  x.allowed = {"ann", "bob"};
  auto stranger = subscribe("mal", 7, feed);
  auto allowed = subscribe("bob", 8, feed);
  settle();
  EXPECT_EQ(stranger->verdict, errc::not_allowed);
  EXPECT_FALSE(stranger->kept);
  EXPECT_EQ(allowed->verdict, errc::none);
  EXPECT_EQ(verdict("ann", feed), errc::none);
  EXPECT_EQ(pushed_uids(), (uids{"ann", "bob"}));
}

TEST_F(channel_access_test, removes_listeners_that_are_no_longer_allowed) {
  script->channels[feed].flags = flags::public_read;
  script->channels[feed].subscribers = {"ann"};
  subscribe("mal", 7, feed);
  subscribe("bob", 8, feed);
  subscribe("ann", 9, feed);
  settle();
  verdict("boss", feed, true);
  EXPECT_EQ(pushed_uids(), (uids{"ann", "bob", "mal"}));
  settled(order(
    feed, command::members_add{feed, command::list::allow, true, {"bob"}}));
  verdict("boss", feed, true);
  EXPECT_EQ(pushed_uids(), (uids{"ann", "bob"}));
  settled(
    order(feed, command::members_remove{feed, command::list::allow, {"bob"}}));
  verdict("boss", feed, true);
  EXPECT_EQ(pushed_uids(), (uids{"ann", "bob"})) << "open to all again";
}

TEST_F(channel_access_test, keeps_the_commands_of_a_public_channel_private) {
  channel_key commands{feed.type, command_channel_id(feed.id)};
  script->channels[feed].flags = flags::public_read;
  auto stranger = subscribe("mal", 7, commands);
  settle();
  EXPECT_EQ(stranger->verdict, errc::not_subscribed);
  verdict("boss", commands, true);
  EXPECT_TRUE(pushed_uids().empty());
}
