#include "storage/chat/threads/quote_rules.hpp"
#include "storage/state/formats/deletion_mark.hpp"
#include "tests/support/seed.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <random>
#include <string>
#include <vector>

// Tests how the quotes of a message leave a store with that message.

namespace jindou::test {

namespace {

/// The id of each message is 100 plus its sequence number.
struct quote_world : revision_world {
  static std::string quote_text(message_seq parent) {
    return "<quote of " + std::to_string(parent) + ">";
  }

  static std::string quoting(message_seq parent, message_id id = 0) {
    return R"({"content":"own","reply":{"message_seq":)"
           + std::to_string(parent) + R"(,"message_id":)"
           + std::to_string(id != 0 ? id : 100 + parent)
           + R"(,"payload":{"content":")" + quote_text(parent) + "\"}}}";
  }

  command::applied post(const std::string& payload = "{}") {
    command::append_message x;
    x.message_id = ++last_id;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.payload = payload;
    return run(x);
  }

  stale_quotes stale() {
    return *storage::view_of(fetch_stale_quotes{}, node.replica());
  }

  command::quote_drop drop_of(const keyed::quote_row& x) {
    const auto found
      = read({.channel = a, .first = x.seq, .last = x.seq, .limit = 1});
    return quote_drop_of(x, found.messages.empty() ? nullptr
                                                   : &found.messages.front());
  }

  /// Does the work of the leader, for at most 100 steps.
  void drop_stale() {
    for (int i = 0; i < 100; ++i)
      for (const auto& x : stale().rows)
        EXPECT_EQ(run(drop_of(x)).error, errc::none);
    EXPECT_FALSE(*node.replica().rows().has<keyed::stale_quotes_row>());
  }

  bool has_quote(message_seq seq) {
    return at(seq).body.payload.find("<quote") != std::string::npos;
  }

  message_id last_id = 100;
};

struct quote_rules_test : testing::Test, quote_world {
  quote_rules_test() {
    raise_level();
    post();
  }
};

} // namespace

TEST_F(quote_rules_test, erases_the_quotes_of_a_deleted_message_from_the_disk) {
  for (int i = 0; i < 150; ++i)
    post(quoting(1));
  post(quoting(2));
  run(deletion({1}));
  EXPECT_EQ(stale().rows.size(), fetch_stale_quotes::rows_max);
  drop_stale();
  erase();
  EXPECT_FALSE(files_hold(quote_text(1)));
  EXPECT_TRUE(has_quote(152));
  EXPECT_EQ(count("quote"), 1);
  const auto x = at(151);
  EXPECT_EQ(x.body.payload, without_quotes(quoting(1), 1));
  EXPECT_EQ(x.body.message_id, 251U);
  EXPECT_EQ(x.version + x.updated, 0U);
  EXPECT_EQ(run(edit(151, "{}")).changed, 1U);
}

TEST_F(quote_rules_test, erases_a_row_that_the_trim_has_passed) {
  post(quoting(1));
  run(deletion({1}));
  erase();
  drop_stale();
  erase();
  EXPECT_FALSE(files_hold(quote_text(1)));
}

TEST_F(quote_rules_test, stores_a_late_reply_or_edit_without_its_quote) {
  post();
  run(deletion({1}));
  erase();
  EXPECT_EQ(post(quoting(1)).removed_quotes, 1U);
  EXPECT_FALSE(has_quote(3));
  erase();
  EXPECT_FALSE(files_hold(quote_text(1)));
  EXPECT_EQ(run(edit(2, quoting(1))).removed_quotes, 1U);
  EXPECT_FALSE(has_quote(2));
  EXPECT_EQ(page(), "2v1 3 ");
}

TEST_F(quote_rules_test, undoes_no_edit_or_deletion_of_the_reply) {
  post(quoting(1));
  post(quoting(1));
  run(deletion({1}));
  const auto rows = stale().rows;
  const std::vector late{drop_of(rows.at(0)), drop_of(rows.at(1))};
  run(edit(2, "new"));
  run(deletion({3}));
  for (const auto& x : late)
    EXPECT_EQ(run(x).changed, 0U);
  EXPECT_EQ(at(2).body.payload, "new");
  EXPECT_TRUE(at(3).deleted);
  EXPECT_TRUE(stale().rows.empty());
}

TEST_F(quote_rules_test, keeps_the_quote_of_an_edited_or_another_message) {
  post(quoting(1));
  run(edit(1, "new"));
  EXPECT_EQ(run(drop_of({a, 1, 2})).changed, 0U);
  EXPECT_TRUE(has_quote(2));
  post(quoting(1, 999));
  run(deletion({1}));
  post(quoting(1, 999));
  drop_stale();
  EXPECT_FALSE(has_quote(2));
  EXPECT_TRUE(has_quote(3) && has_quote(4));
}

TEST_F(quote_rules_test, waits_for_members_as_long_as_retention_does) {
  post(quoting(1));
  hide("a", 1);
  drop_stale();
  EXPECT_FALSE(*storage::control_value(node.replica().rows(),
                                       storage::deletion_mark_name));
  erase();
  EXPECT_FALSE(files_hold(quote_text(1)));
  EXPECT_EQ(page(), "2 ");
}

TEST_F(quote_rules_test, forgets_all_quotes_in_a_purge) {
  post(quoting(1));
  post(quoting(2));
  run(deletion({1}));
  hide("a");
  erase();
  EXPECT_EQ(count("quote") + count("stale_quotes"), 0);
}

TEST_F(quote_rules_test, keeps_exactly_the_quotes_of_readable_messages) {
  std::mt19937_64 random{drawn_seed()};
  std::vector<message_seq> parent_of{0, 0};
  message_seq hidden = 0;
  for (int i = 0; i < 300; ++i) {
    const auto last = parent_of.size() - 1;
    const auto seq = hidden + 1 + (random() % (last - hidden));
    const auto what = random() % 12;
    if (what == 0 && hidden + 3 < last) {
      hide("a", static_cast<std::uint32_t>(hidden += 3));
    } else if (what == 1) {
      run(deletion({seq}));
    } else if (what == 2 && seq > 1 && !at(seq).deleted) {
      parent_of[seq] = 1 + (random() % (seq - 1));
      run(*edit_of(
        a, at(seq),
        {quoting(parent_of[seq]), at(seq).version, std::to_string(i)}));
    } else if (const auto rows = stale().rows; what < 5 && !rows.empty()) {
      run(drop_of(rows[random() % rows.size()]));
    } else {
      post(quoting(parent_of.emplace_back(1 + (random() % last))));
    }
  }
  drop_stale();
  for (auto seq = hidden + 1; seq < parent_of.size(); ++seq)
    EXPECT_EQ(has_quote(seq), parent_of[seq] > hidden && !at(seq).deleted
                                && !at(parent_of[seq]).deleted)
      << seq;
}

TEST(quote_levels_test, leaves_earlier_replies_to_the_scan_of_the_log) {
  quote_world world;
  world.begin_at_level(ninth_feature_level);
  world.post();
  world.run(world.deletion({1}));
  world.post(quote_world::quoting(1));
  const command::quote_put noted{world.a, 1, 2, 101};
  EXPECT_EQ(world.run(noted).error, errc::corrupt);
  EXPECT_TRUE(world.has_quote(2));
  world.raise_level();
  EXPECT_EQ(world.stale().scan,
            "0 " + std::to_string(world.node.replica().mark().applied));
  world.run(noted);
  world.drop_stale();
  EXPECT_FALSE(world.has_quote(2));
}

} // namespace jindou::test
