#include "messages/basics/channel_flags.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/tables/feature_rows.hpp"
#include "tests/unit/storage/applier_world.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {
namespace {

class browse_test : public test::applier_world {
protected:
  using subject = browse::subject;
  using names = std::vector<std::string>;

  browsed ask(browse query) {
    browsed res;
    query.answer = make_reply<browsed>([&res](jindou::result<browsed> x) {
      ASSERT_TRUE(x);
      res = *std::move(x);
    });
    caf::anon_send(aut, std::make_shared<look_up>(look_up{std::move(query)}));
    settle();
    return res;
  }

  /// Follows the cursor through pages of two rows, and returns their ids.
  names all_pages(browse query) {
    names res;
    query.limit = 2;
    for (;;) {
      const auto page = ask(query);
      const auto before = res.size();
      if (query.what == subject::users)
        for (const auto& x : page.users)
          res.push_back(x.uid);
      if (query.what == subject::channels)
        for (const auto& x : page.channels)
          res.push_back(x.key.id + '/' + std::to_string(x.key.type));
      for (const auto& x : page.profiles)
        res.push_back(x.name);
      for (const auto& x : page.members)
        res.push_back(x.uid);
      for (const auto& x : page.conversations)
        res.push_back(x.view.channel.id);
      EXPECT_TRUE(res.size() > before || res.empty()) << "an empty last page";
      if (!page.next)
        return res;
      EXPECT_EQ(res.size(), before + 2);
      query.after = *page.next;
    }
  }

  void checkpoint() {
    const start_checkpoint x{group,
                             make_reply<std::uint64_t>([](const auto&) {})};
    caf::anon_send(aut, std::make_shared<look_up>(look_up{x}));
    settle();
  }

  static command::channel_put record(std::uint8_t type, const char* id) {
    return {{type, id}, command::channel_flags::ban, false};
  }
};

TEST_F(browse_test, lists_a_user_who_has_only_been_seen) {
  using keyed::last_seen_row;
  start();
  send(order_of({driver.maker(group).newest_level()}));
  run({command::user_put{"b", ""}, command::user_put{"d", ""},
       keyed::put_row(last_seen_row{"a"}), keyed::put_row(last_seen_row{"b"}),
       keyed::put_row(last_seen_row{"c"})});
  EXPECT_EQ(all_pages({subject::users}), (names{"a", "b", "c", "d"}));
  EXPECT_EQ(ask({subject::user, {0, "c"}}).users.size(), 1U);
}

TEST_F(browse_test, lists_the_profiles_of_users_who_have_never_logged_in) {
  const auto named = [](std::uint8_t type, const char* id, const char* name) {
    return keyed::put_row(keyed::profile_row{{type, id}, name});
  };
  start();
  EXPECT_EQ(all_pages({subject::profiles}), names{});
  send(order_of({driver.maker(group).newest_level()}));
  run({named(2, "a", "Club"), named(1, "c", "Cem"), named(1, "d", "Gone")});
  checkpoint();
  hold = true;
  run({named(1, "b", "Ben"),
       keyed::drop_rows<keyed::profile_row>(channel_key{1, "d"})});
  EXPECT_EQ(all_pages({subject::profiles}), (names{"Ben", "Cem", "Club"}));
  EXPECT_EQ(all_pages({subject::profiles, {0, "E"}}), (names{"Ben", "Cem"}));
}

TEST_F(browse_test, lists_users_on_disk_and_in_memory_without_dropped_ones) {
  using command::user_put;
  start();
  send(order_of({driver.maker(group).newest_level()}));
  run({user_put{"a", ""}, user_put{"u1", ""}, user_put{"u3", ""},
       user_put{"u5", ""}, user_put{"张", ""}});
  checkpoint();
  ASSERT_GT(written, 0U);
  hold = true;
  run({user_put{"u2", ""}, command::user_drop{"u3"}, user_put{"u6", ""},
       record(channel_type::person, "u2")});
  EXPECT_EQ(all_pages({subject::users}),
            (names{"a", "u1", "u2", "u5", "u6", "张"}));
  EXPECT_EQ(all_pages({subject::users, {0, "u"}}),
            (names{"u1", "u2", "u5", "u6"}));
  const auto banned = ask({subject::users, {0, "u2"}}).users.at(0);
  EXPECT_NE(banned.flags.value_or(0) & command::channel_flags::ban, 0U);
}

TEST_F(browse_test, lists_channels_before_during_and_after_a_checkpoint) {
  start();
  run({record(2, "g2"), record(2, "x"), record(7, "a"), record(7, "g1")});
  checkpoint();
  hold = true;
  run({record(2, "g1"), record(2, "g2")});
  checkpoint();
  ASSERT_FALSE(works.empty());
  run({message("g3", "1")});
  EXPECT_EQ(all_pages({subject::channels, {0, "g"}}),
            (names{"g1/2", "g2/2", "g3/2", "g1/7"}));
  EXPECT_EQ(all_pages({subject::channels, {7, ""}}), (names{"a/7", "g1/7"}));
  EXPECT_EQ(ask({subject::name, {0, "g1"}}).channels.size(), 2U);
}

TEST_F(browse_test, does_not_list_the_purged_chats_of_an_erased_user) {
  using command::channel_flags::lost_conversations;
  start();
  send(order_of({driver.maker(group).newest_level()}));
  for (const auto* id : {"a@b", "b@ann", "c@ann", "d@e", "f@ann", "g@h"}) {
    auto x = message(id, "1");
    x.channel_type = channel_type::person;
    const channel_key chat{x.channel_type, id};
    run({x});
    if (chat.id.ends_with("ann"))
      run({command::messages_hide{chat, 0, {}},
           command::channel_put{chat, lost_conversations}});
  }
  EXPECT_EQ(all_pages({subject::channels}), (names{"a@b/1", "d@e/1", "g@h/1"}));
}

TEST_F(browse_test, cuts_a_page_at_the_maximum) {
  start();
  command::members_add many{{2, "g"}, command::list::deny, false, {}};
  for (std::size_t i = 0; i <= browsed_rows_max; ++i)
    many.uids.push_back(std::to_string(1'000 + i));
  run({many});
  const browse query{subject::members, {2, "g"}, command::list::deny, {}, 999};
  const auto page = ask(query);
  EXPECT_EQ(page.members.size(), browsed_rows_max);
  EXPECT_TRUE(page.next);
  EXPECT_EQ(all_pages(query), many.uids);
  EXPECT_EQ(all_pages({subject::members, {2, "g"}}), names{});
}

TEST_F(browse_test, lists_both_kinds_of_conversations_with_unread_counts) {
  using command::conversations_open;
  start();
  run({message("g1", "1"), message("g1", "2"), message("g1", "3"),
       conversations_open{{2, "g1"}, 0, 1, {"a", "b"}},
       conversations_open{{2, "g2"}, 0, 0, {"b"}},
       conversations_open{{2, "g3"}, 0, 0, {"b"}},
       conversations_open{{2, "c____cmd"}, 1, 0, {"b"}},
       conversations_open{{2, "d____cmd"}, 1, 0, {"b"}}});
  EXPECT_EQ(all_pages({subject::conversations, {0, "b"}}),
            (names{"g1", "g2", "g3", "c____cmd", "d____cmd"}));
  const auto unread = [this](const char* uid) {
    return ask({subject::conversations, {0, uid}}).conversations.at(0).unread;
  };
  EXPECT_EQ(unread("b"), 2U);
  EXPECT_EQ(unread("a"), 0U) << "the sender";
}

} // namespace
} // namespace jindou::storage
