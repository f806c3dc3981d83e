#include "messages/chat/conversations/mentions.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/conversations/mention_reads.hpp"
#include "storage/chat/reactions/reaction_reads.hpp"
#include "storage/chat/users/scans/user_removal.hpp"
#include "tests/support/found_places.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <algorithm>
#include <string>
#include <vector>

// Tests reactions and mentions, from the payload to the files.

namespace jindou::test {

namespace {

/// Returns the mention list of a payload, with commas in place of the NULs.
std::string mentioned_in(std::string_view payload) {
  auto res = mentions_in(payload).list;
  std::ranges::replace(res, '\0', ',');
  return res;
}

/// The channel has the messages 1 to 3, and the members ann, ben and cat.
struct reaction_rules_test : testing::Test, revision_world {
  explicit reaction_rules_test(feature_level level = newest_feature_level) {
    node.run(node.make.level(level));
    for (int i = 1; i <= 3; ++i)
      send("a", i);
    run(command::members_add{
      a, command::list::subscriber, false, {"ann", "ben", "cat"}});
  }

  command::applied react(message_seq seq, const std::string& uid,
                         const char* emoji) {
    return run(command::reaction_put{a, seq, 70 + seq, uid, emoji});
  }

  /// Lists each row as its number, its message, its user and its emoji.
  static std::string listed(const std::vector<keyed::reaction_row>& all) {
    std::string res;
    for (const auto& x : all)
      res += std::to_string(x.number) + ":" + std::to_string(x.seq) + x.uid
             + (x.removed ? "-" : x.emoji) + " ";
    return res;
  }

  std::string feed(std::uint32_t after = 0, message_seq hidden_to = 0) {
    std::string res;
    for (auto more = true; more;) {
      const auto page
        = *storage::view_of(fetch_reaction_feed{a, after, 2, hidden_to, {}},
                            node.replica(), nullptr);
      res += listed(page.rows);
      after = page.passed;
      more = page.passed < page.latest;
    }
    return res;
  }

  message_reactions shown(std::vector<message_seq> seqs) {
    return *storage::view_of(fetch_reactions{a, std::move(seqs), {}},
                             node.replica());
  }

  static std::string list_of(std::string names) {
    std::ranges::replace(names, ',', '\0');
    return names;
  }

  /// `names` has a comma after each uid. An empty uid stands for all.
  command::applied mention(const char* names, std::uint32_t expire = 0) {
    const auto list = list_of(names);
    command::append_message x;
    x.message_id = node.make.head().index;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.flags = command::append_flags::mentions;
    x.mentions = list;
    x.expire = expire;
    return run(x);
  }

  void edit_mentions(message_seq seq, const char* names) {
    const auto x = at(seq);
    const auto list = list_of(names);
    const auto id = std::to_string(x.version);
    EXPECT_EQ(run(*edit_of(a, x, {"new", x.version, id, list})).error,
              errc::none);
  }

  std::string mentions(const char* uid, message_seq after = 0,
                       storage::message_lifetimes* lifetimes = nullptr) {
    const auto all = *storage::view_of(fetch_mentions{a, uid, after, 999, {}},
                                       node.replica(), lifetimes);
    std::string res;
    for (const auto& x : all)
      res += std::to_string(x.seq) + " ";
    return res;
  }

  /// Counts the rows on disk that belong to single messages.
  std::int64_t rows_of_messages() {
    node.state_checkpoint();
    return count("reaction") + count("reaction_feed") + count("reaction_count")
           + count("mention") + count("mentioned_user");
  }
};

struct reaction_limit_test : reaction_rules_test {
  reaction_limit_test() : reaction_rules_test(ninth_feature_level) {
    // nop
  }
};

} // namespace

TEST(mentions_test, reads_only_the_member_of_the_outermost_object) {
  EXPECT_EQ(mentioned_in(R"({"mention":{"uids":["a","\u0062","a"],"all":1}})"),
            ",a,b,");
  EXPECT_EQ(mentioned_in(R"({"x":[{}],"mention":{"y":{"z":1},"all":true}})"),
            ",");
  EXPECT_EQ(
    mentioned_in(R"({"mention":{"uids":[1,"","\u0000",["b"],{"c":"d"},"a"]}})"),
    "a,");
  for (const auto* none :
       {"", R"("mention")", R"({"mention":{"all":0,"uids":null}})",
        R"({"reply":{"mention":{"all":1,"uids":["a"]}}})",
        R"([{"mention":{"all":1}}])", R"({"mention":{"uids":{"x":"a"}}})",
        R"({"mention":{"all":[1],"uids":"a"}})", R"({"mention":{"all":1})",
        R"({"mention":{"uids":[]},"x":[["a"]],"y":{"all":1}})"})
    EXPECT_EQ(mentioned_in(none), "") << none;
}

TEST(mentions_test, keeps_the_first_50_uids_and_all) {
  std::string payload = R"({"mention":{"uids":["u0")";
  for (int i = 0; i < 50; ++i)
    payload += ",\"u" + std::to_string(i) + "\"";
  EXPECT_FALSE(mentions_in(payload + "]}}").is_shortened);
  const auto found = mentions_in(payload + R"(,"x","u1"],"all":1}})");
  EXPECT_TRUE(found.is_shortened);
  const auto uids = split_mentions(found.list);
  ASSERT_EQ(uids.size(), 51U);
  EXPECT_EQ(uids.front(), "");
  EXPECT_EQ(uids.back(), "u49");
  EXPECT_EQ(split_mentions(std::string(99, '\0')).size(), 51U);
  EXPECT_TRUE(split_mentions("no end").empty());
}

TEST_F(reaction_rules_test, keeps_one_reaction_per_user_and_never_toggles) {
  EXPECT_EQ(react(1, "ann", "").changed, 0U);
  EXPECT_EQ(react(1, "ann", "x").changed, 1U);
  EXPECT_EQ(react(3, "ann", "x").changed, 2U);
  EXPECT_EQ(react(1, "ben", "x").changed, 3U);
  node.state_checkpoint();
  EXPECT_EQ(react(1, "ann", "x").changed, 1U);
  EXPECT_EQ(react(1, "ann", "y").changed, 4U);
  for (int i = 0; i < 2; ++i)
    EXPECT_EQ(react(1, "ben", "").changed, 5U);
  EXPECT_EQ(feed(), "2:3annx 4:1anny 5:1ben- ");
  EXPECT_EQ(feed(4), "5:1ben- ");
  EXPECT_EQ(feed(5), "");
  EXPECT_EQ(feed(6), feed());
  EXPECT_EQ(feed(0, 1), "2:3annx ");
  EXPECT_EQ(listed(shown({1, 2, 3}).rows), "4:1anny 2:3annx ");
  EXPECT_EQ(listed(shown({2}).rows), "");
  EXPECT_EQ(react(4, "ann", "x").error, errc::not_found);
}

TEST_F(reaction_rules_test, names_the_chat_in_the_catch_up_only_for_a_change) {
  auto has_news = [this](std::uint64_t after) {
    return storage::channel_news_of(node.replica(), a, after)->any();
  };
  const auto before = node.replica().mark().applied;
  react(1, "ann", "x");
  EXPECT_TRUE(has_news(before));
  react(1, "ann", "x");
  EXPECT_FALSE(has_news(before + 1));
}

TEST_F(reaction_limit_test, takes_1000_present_reactions_below_level_10) {
  for (int i = 0; i < 1'000; ++i)
    ASSERT_EQ(react(1, "u" + std::to_string(i), "x").error, errc::none);
  EXPECT_EQ(react(1, "ann", "x").error, errc::too_large);
  EXPECT_EQ(react(1, "u0", "y").error, errc::none);
  EXPECT_EQ(react(2, "ann", "x").error, errc::none);
  EXPECT_EQ(shown({1, 2}).covered, 1U);
  react(1, "u1", "");
  run(command::reaction_drop{a, 1, "u2"});
  EXPECT_EQ(react(1, "ann", "x").error, errc::none);
  EXPECT_EQ(react(1, "ben", "x").error, errc::none);
  EXPECT_EQ(react(1, "u1", "x").error, errc::too_large);
  hide("a", 1);
  EXPECT_EQ(feed(), "1002:2annx ");
}

TEST_F(reaction_rules_test, deletes_the_rows_of_a_message_with_the_message) {
  mention("ann,,");
  mention("ann,", 1);
  mention("ann,");
  for (message_seq seq = 1; seq <= 6; ++seq)
    react(seq, "ann", "x");
  react(4, "ann", "");
  run(edit(2, "an edit keeps them"));
  node.state_checkpoint();
  run(deletion({4}));
  hide("a", 1);
  EXPECT_EQ(react(1, "ben", "x").error, errc::not_found);
  EXPECT_EQ(react(4, "ben", "x").error, errc::not_found);
  EXPECT_EQ(feed(), "2:2annx 3:3annx 5:5annx 6:6annx ");
  terms.now = node.make.head().log_time + 3'600'000;
  terms.expire = true;
  remove();
  EXPECT_EQ(feed(), "2:2annx 3:3annx 6:6annx ");
  EXPECT_EQ(mentions("ann"), "6 ");
  EXPECT_EQ(rows_of_messages(), (3 * 3) + 2);
  hide("a");
  EXPECT_EQ(rows_of_messages(), 0);
  EXPECT_EQ(react(send("a", 7).seq, "ann", "x").changed, 8U);
}

TEST_F(reaction_rules_test, erases_a_user_and_reports_the_message_in_the_feed) {
  react(1, "<ann>", "<old>");
  react(1, "ben", "x");
  react(2, "<ann>", "<removed>");
  mention("ann,ben,");
  node.state_checkpoint();
  react(1, "<ann>", "<new>");
  react(2, "<ann>", "");
  node.state_checkpoint();
  storage::scanned_store store{node.connect()};
  for (const auto* uid : {"<ann>", "ann"}) {
    test::expect_same_with_finder(store, uid, true);
    for (storage::user_removal walk{store, 1, uid, true}; walk.busy();) {
      const auto step = *walk.step();
      for (const auto& x : step.commands)
        EXPECT_EQ(run(x).error, errc::none);
    }
  }
  erase();
  EXPECT_EQ(feed(), "2:1benx 6:1- 7:2- ");
  EXPECT_EQ(mentions("ann") + mentions("ben"), "4 ");
  for (const auto* text : {"<ann>", "<old>", "<new>", "<removed>"})
    EXPECT_FALSE(files_hold(text)) << text;
}

TEST_F(reaction_rules_test, lists_the_ten_newest_mentions_of_a_user) {
  for (int i = 0; i < 5; ++i)
    for (const auto* names : {"ann,", "ben,", ",", "ann,,"})
      mention(names);
  EXPECT_EQ(mentions("ann"), "23 22 20 19 18 16 15 14 12 11 ");
  EXPECT_EQ(mentions("ben", 19), "23 22 21 ");
  EXPECT_EQ(mentions("cat", 17), "23 22 19 18 ");
  hide("a", 20);
  EXPECT_EQ(mentions("ann"), "23 22 ");
}

TEST_F(reaction_rules_test, passes_mentions_whose_lifetime_has_ended) {
  mention("ann,");
  for (int i = 0; i < 12; ++i)
    mention("ann,", 1);
  storage::message_lifetimes lifetimes;
  lifetimes.begin_step(node.make.head().log_time + 3'600'000, true);
  EXPECT_EQ(mentions("ann", 0, &lifetimes), "4 ");
}

TEST_F(reaction_rules_test, replaces_the_mentions_of_an_edited_message) {
  mention("ann,ben,");
  node.state_checkpoint();
  edit_mentions(4, "ben,cat,");
  edit_mentions(2, "ann,");
  EXPECT_EQ(mentions("ann") + mentions("ben") + mentions("cat"), "2 4 4 ");
  edit_mentions(4, "stranger,");
  run(deletion({2}));
  EXPECT_EQ(rows_of_messages(), 0);
}

TEST(mention_level_test, rejects_mentions_below_level_3_like_older_releases) {
  revision_world world;
  world.node.run(world.node.make.level(second_feature_level));
  world.send("a", 1);
  const std::string list{"ann", 4};
  const auto edit = *edit_of(world.a, world.at(1), {"new", 0, "r", list});
  EXPECT_EQ(world.run(edit).error, errc::invalid_argument);
  EXPECT_EQ(world.run(*command::decode_append(edit.message)).error,
            errc::corrupt);
  EXPECT_EQ(world.page(), "1 ");
}

} // namespace jindou::test
