#include "messages/chat/polls/poll.hpp"
#include "messages/chat/reactions/reaction_totals.hpp"
#include "storage/chat/polls/poll_rules.hpp"
#include "storage/chat/reactions/reaction_reads.hpp"
#include "storage/chat/users/scans/user_removal.hpp"
#include "tests/support/seed.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <algorithm>
#include <map>
#include <random>
#include <string>
#include <vector>

// Tests polls and the stored totals of reactions, from the payload to the
// files.

namespace jindou::test {

namespace {

std::string poll_with(const std::string& terms) {
  return R"({"type":1,"content":"?","poll":{"options":["a","b","c"])" + terms
         + "}}";
}

std::optional<poll_terms> terms_in(std::string_view payload) {
  command::append_message x;
  x.payload = payload;
  return poll_terms_of(x);
}

struct feedback_world : revision_world {
  message_seq post(const std::string& payload) {
    command::append_message x;
    x.message_id = node.make.head().index;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.payload = payload;
    return run(x).seq;
  }

  errc vote(message_seq seq, const std::string& uid, poll_choice choice) {
    return run(command::vote_put{a, seq, uid, choice}).error;
  }

  errc react(message_seq seq, const std::string& uid, std::string emoji) {
    return run(command::reaction_put{a, seq, 70, uid, std::move(emoji)}).error;
  }

  keyed::poll_row poll(message_seq seq) {
    return node.replica().rows().find<keyed::poll_row>(a, seq)->value_or(
      keyed::poll_row{});
  }

  reaction_page feed() {
    return *storage::view_of(fetch_reaction_feed{a, 0, 100, 0, {}},
                             node.replica(), nullptr);
  }

  std::size_t listed(bool closed) {
    return storage::view_of(fetch_polls{1, closed}, node.replica())
      ->polls.size();
  }

  void erase_user(const std::string& uid) {
    node.state_checkpoint();
    storage::scanned_store store{node.connect()};
    for (storage::user_removal walk{store, 1, uid, true}; walk.busy();) {
      const auto step = *walk.step();
      for (const auto& x : step.commands)
        EXPECT_EQ(run(x).error, errc::none);
    }
  }

  std::int64_t stored_rows() {
    node.state_checkpoint();
    std::int64_t res = 0;
    for (const auto* table :
         {"poll", "poll_vote", "poll_list", "reaction", "reaction_feed",
          "reaction_count", "emoji_total", "emoji_rank"})
      res += count(table);
    return res;
  }
};

struct poll_rules_test : testing::Test, feedback_world {
  poll_rules_test() {
    raise_level();
  }
};

struct level_10_poll_test : testing::Test, feedback_world {
  level_10_poll_test() {
    begin_at_level(tenth_feature_level);
  }
};

using emoji_by_uid = std::map<std::string, std::string>;

/// Counts as the store does, which orders equal counts by their emoji.
std::string expected_totals(const emoji_by_uid& all, const std::string& uid) {
  std::vector<keyed::reaction_row> rows;
  for (const auto& [user, emoji] : all)
    rows.push_back({.channel = {}, .uid = user, .emoji = emoji});
  std::ranges::sort(rows, {}, &keyed::reaction_row::emoji);
  return totals_json(totals_of(rows, uid));
}

/// The message 1 has got 1,000 reactions at feature level 9.
struct reaction_tally_test : testing::Test, feedback_world {
  reaction_tally_test() {
    node.run(node.make.level(ninth_feature_level));
    post("{}");
    for (int i = 0; i < 1'000; ++i)
      set("u" + std::to_string(i), "e" + std::to_string(i % 7));
  }

  void set(const std::string& uid, const std::string& emoji) {
    EXPECT_EQ(react(1, uid, emoji), errc::none);
    model[uid] = emoji;
    if (emoji.empty())
      model.erase(uid);
  }

  std::string totals(const std::string& uid) {
    auto found
      = *storage::view_of(fetch_reactions{a, {1}, {}, uid}, node.replica());
    EXPECT_TRUE(found.rows.empty());
    found.totals.at(0).number = 0;
    return totals_json(found.totals.at(0));
  }

  emoji_by_uid model;
};

} // namespace

TEST(poll_test, reads_the_terms_in_any_order) {
  EXPECT_EQ(terms_in(poll_with("")), (poll_terms{3}));
  EXPECT_EQ(
    terms_in(R"({"poll":{"closes_at":7,"anonymous":1,"options":["a","b"],)"
             R"("multiple":true},"x":[{"type":2,"poll":null}],"content":"?",)"
             R"("type":1})"),
    (poll_terms{2, true, true, 7}));
}

TEST(poll_test, names_the_part_that_is_invalid) {
  const std::pair<std::string, std::string_view> cases[]{
    {poll_with(R"(,"anonymous":"yes")"), "poll.anonymous must"},
    {poll_with(R"(,"closes_at":1900000000000)"), "poll.closes_at must"},
    {poll_with(R"(,"closesAt":1)"), "poll can only have"},
    {R"({"type":1,"content":"?","poll":{"options":["a"]}})", "poll.options "},
    {R"({"type":1,"content":"?","poll":{"options":[""]}})", "poll.options "},
    {R"({"type":1,"content":"?","poll":[]})", "poll must"},
    {R"({"type":1,"poll":{"options":["a","b"]}})", "content must"},
  };
  command::append_message x;
  for (const auto& [payload, start] : cases) {
    x.payload = payload;
    EXPECT_TRUE(broken_poll_rule(x).starts_with(start)) << payload;
  }
  const auto valid = poll_with("");
  x.payload = valid;
  EXPECT_EQ(broken_poll_rule(x), "");
  x.flags = command::append_flags::no_persist;
  EXPECT_NE(broken_poll_rule(x), "");
}

TEST(poll_test, rejects_what_a_client_could_read_differently) {
  for (const auto* terms :
       {R"(,"anonymous":false,"anonymous":true)", R"(,"options":["d"])",
        R"(,"anonymous":false,"\u0061nonymous":true)", R"(,"anonymous":"1")",
        R"(,"anonymous":null)", R"(,"anonymous":[true])", R"(,"Multiple":1)",
        R"(,"closes_at":1e9)", R"(,"closes_at":4294967296)", R"(,"x":{})",
        R"(,"options[]":"d")", R"(},"poll":{"anonymous":true)",
        R"(},"x":{},"type":1,"y":{)"})
    EXPECT_FALSE(terms_in(poll_with(terms))) << terms;
  for (const auto* options :
       {R"(["a"])", R"(["a"," "])", R"(["a",1,"b"])", R"([["a","b"]])",
        R"({"a":"b"})", R"(["1","2","3","4","5","6","7","8","9","10","11"])"})
    EXPECT_FALSE(terms_in(R"({"type":1,"content":"?","poll":{"options":)"
                          + std::string{options} + "}}"))
      << options;
  for (const auto* head : {R"({"type":2,"content":"?",)", R"({"type":1,)",
                           R"({"type":1,"content":"",)", R"({"content":"?",)"})
    EXPECT_FALSE(
      terms_in(head + std::string{R"("poll":{"options":["a","b"]}})"}))
      << head;
  EXPECT_FALSE(
    terms_in(R"({"type":1,"content":"?","x":)" + poll_with("") + "}"));
}

TEST(poll_level_test, stores_a_plain_text_below_level_10) {
  feedback_world world;
  world.node.run(world.node.make.level(ninth_feature_level));
  world.post(poll_with(""));
  EXPECT_EQ(world.vote(1, "ann", 1), errc::corrupt);
  EXPECT_EQ(world.listed(false), 0U);
  world.raise_level();
  EXPECT_EQ(world.vote(1, "ann", 1), errc::not_found);
}

TEST_F(poll_rules_test, keeps_one_vote_per_user_and_one_row_in_the_feed) {
  const auto single = post(poll_with(""));
  const auto multiple = post(poll_with(R"(,"multiple":true)"));
  EXPECT_EQ(vote(single, "ann", 3), errc::invalid_argument);
  EXPECT_EQ(vote(multiple, "ann", 8), errc::invalid_argument);
  for (const auto choice : {1, 4, 4})
    vote(single, "ann", static_cast<poll_choice>(choice));
  vote(multiple, "ann", 3);
  vote(multiple, "ben", 6);
  vote(multiple, "cat", 1);
  vote(multiple, "cat", 0);
  const auto page = feed();
  ASSERT_EQ(page.polls.size(), 2U);
  EXPECT_TRUE(page.rows.empty());
  EXPECT_EQ(
    listed_poll_json(page.polls[0]) + listed_poll_json(page.polls[1]),
    R"({"message_seq":1,"seq":2,"counts":[0,0,1],"voters":1,"closed":0})"
    R"({"message_seq":2,"seq":6,"counts":[1,2,1],"voters":2,"closed":0})");
  run(deletion({single, multiple}));
  EXPECT_EQ(vote(single, "ben", 1), errc::not_found);
  EXPECT_EQ(stored_rows(), 0);
}

TEST_F(poll_rules_test, takes_no_vote_after_its_time_and_closes_once) {
  const auto end = (node.make.head().log_time / 1'000) + 60;
  const auto seq = post(poll_with(R"(,"closes_at":)" + std::to_string(end)));
  EXPECT_EQ(vote(seq, "ann", 1), errc::none);
  node.make.head().time = end * 1'000;
  EXPECT_EQ(vote(seq, "ann", 2), errc::version_conflict);
  EXPECT_EQ(vote(seq, "ann", 1), errc::none);
  EXPECT_EQ(listed(false), 1U);
  EXPECT_FALSE(run(command::poll_close{a, seq}).duplicate);
  const auto event = poll(seq).close_event;
  EXPECT_TRUE(run(command::poll_close{a, seq}).duplicate);
  erase_user("ann");
  EXPECT_EQ(poll(seq).close_event, event);
  EXPECT_EQ(listed(false), 0U);
  EXPECT_EQ(listed(true), 1U);
  hide("a");
  remove();
  EXPECT_EQ(stored_rows(), 0);
}

TEST_F(poll_rules_test, shows_no_counts_of_an_open_anonymous_poll) {
  const auto seq = post(poll_with(R"(,"multiple":true,"anonymous":true)"));
  vote(seq, "<ann>", 3);
  vote(seq, "ben", 2);
  EXPECT_EQ(poll_json(poll(seq), 2),
            R"({"message_seq":1,"seq":2,"counts":[],"voters":2,"closed":0,)"
            R"("own":[1]})");
  erase_user("<ann>");
  run(command::poll_close{a, seq});
  EXPECT_EQ(
    listed_poll_json(feed().polls.at(0)),
    R"({"message_seq":1,"seq":4,"counts":[0,1,0],"voters":1,"closed":1})");
}

TEST_F(poll_rules_test, erases_a_vote_and_keeps_the_result_of_a_closed_poll) {
  const auto seq = post(poll_with(R"(,"multiple":true,"anonymous":true)"));
  vote(seq, "<ann>", 3);
  vote(seq, "ben", 2);
  run(command::poll_close{a, seq});
  erase_user("<ann>");
  erase();
  EXPECT_EQ(
    listed_poll_json(feed().polls.at(0)),
    R"({"message_seq":1,"seq":3,"counts":[1,2,0],"voters":2,"closed":1})");
  EXPECT_FALSE(files_hold("<ann>"));
}

TEST_F(level_10_poll_test, takes_an_erased_vote_out_of_a_closed_poll) {
  const auto seq = post(poll_with(""));
  vote(seq, "ann", 1);
  run(command::poll_close{a, seq});
  erase_user("ann");
  EXPECT_EQ(poll(seq).voters, 0U);
}

TEST_F(reaction_tally_test, counts_the_reactions_from_before_level_10) {
  EXPECT_EQ(react(1, "ann", "x"), errc::too_large);
  raise_level();
  set("u1", "");
  set("ben", "x");
  set("ann", "x");
  EXPECT_EQ(totals("ann"), expected_totals(model, "ann"));
  const auto page = feed();
  ASSERT_EQ(page.rows.size(), 1U);
  EXPECT_EQ(page.rows[0].uid, "");
  EXPECT_EQ(page.totals.at(0).users, 1'001U);
  run(deletion({1}));
  EXPECT_EQ(stored_rows(), 0);
}

TEST_F(reaction_tally_test, equals_a_model_under_random_changes) {
  std::mt19937_64 random{drawn_seed()};
  raise_level();
  set("ann", "x");
  for (int i = 0; i < 300 && !HasFailure(); ++i) {
    const auto uid = "u" + std::to_string(950 + (random() % 100));
    const auto kind = random() % 40;
    if (kind < 3) {
      run(command::reaction_drop{a, 1, uid});
      model.erase(uid);
    } else {
      set(uid, kind < 8 ? "" : "e" + std::to_string(kind - 8));
    }
    if (i % 100 == 0)
      node.state_checkpoint();
    if (i % 10 == 0)
      EXPECT_EQ(totals(uid), expected_totals(model, uid));
  }
  EXPECT_EQ(feed().rows.size(), 1U);
}

TEST_F(reaction_tally_test, gives_the_totals_of_all_changed_messages) {
  raise_level();
  const auto seq = post(poll_with(""));
  react(seq, "ann", "y");
  react(seq, "ben", "y");
  vote(seq, "ann", 1);
  const auto page
    = *storage::view_of(fetch_changed_totals{a, 0}, node.replica(), nullptr);
  EXPECT_TRUE(page.rows.empty());
  EXPECT_EQ(page.passed, 1'003U);
  EXPECT_EQ(page.polls.at(0).voters, 1U);
  ASSERT_EQ(page.totals.size(), 2U);
  EXPECT_EQ(page.totals[0].users, 1'000U);
  EXPECT_EQ(listed_totals_json(page.totals[1]),
            R"({"message_seq":2,"reaction_counts":[{"emoji":"y","count":2,)"
            R"("own":0}],"reaction_total":2,"reaction_seq":1003})");
}

} // namespace jindou::test
