#include "messages/catalog/feature_tables.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "storage/chat/threads/thread_reads.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <numeric>
#include <string>
#include <vector>

// Tests the threads and presses of a store.

namespace jindou::test {

namespace {

/// The id of each message is 100 plus its sequence number.
struct thread_world : revision_world {
  command::applied post(command::reply_link link = {}, const char* uid = "ann",
                        std::uint32_t expire = 0) {
    command::append_message x;
    x.message_id = ++last_id;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.from_uid = uid;
    x.expire = expire;
    x.flags = link.parent_seq != 0 ? command::append_flags::has_reply : 0;
    x.reply = link;
    return run(x);
  }

  void answer(std::initializer_list<std::uint32_t> parents) {
    for (const auto seq : parents)
      post({seq, 100U + seq}, "ben");
  }

  /// Lists the root, the count in brackets, and the replies.
  std::string thread_of(message_seq seq, message_seq hidden_to = 0) {
    fetch_thread query{a, seq, 0, 2, hidden_to};
    std::string replies;
    for (;;) {
      const auto page = *storage::view_of(query, node.replica(), nullptr);
      for (const auto x : page.seqs)
        replies += ' ' + std::to_string(x);
      if (!page.more)
        return std::to_string(page.root) + '(' + std::to_string(page.replies)
               + ')' + replies;
      query.after = page.seqs.back();
    }
  }

  std::string reached_by(message_seq seq) {
    const auto found
      = *storage::view_of(fetch_reply_receivers{a, seq}, node.replica());
    std::string res;
    for (const auto& uid : found.uids)
      res += uid + ' ';
    return res;
  }

  thread_roles roles(storage::message_lifetimes* lifetimes = nullptr) {
    std::vector<message_seq> seqs(last_id - 100);
    std::iota(seqs.begin(), seqs.end(), 1);
    return *storage::view_of(fetch_thread_roles{a, seqs, {}}, node.replica(),
                             lifetimes);
  }

  /// Makes the message 1 a card of the back end with one button.
  void offer(const std::string& id) {
    const auto card
      = R"({"type":1200,"buttons":[{"label":"A","id":")" + id + "\"}]}";
    const auto x = at(1);
    EXPECT_EQ(run(*edit_of(a, x, {card, x.version, id, {}, {}, true})).error,
              errc::none);
  }

  void press(const char* uid, const char* id) {
    post({1, 101, choice_digest(id)}, uid);
  }

  /// Lists the user and the press of each row of a button.
  std::string presses(const char* id) {
    const auto all = *node.replica().rows().list(
      keyed::rows_with<keyed::first_press_row>(a));
    std::string res;
    for (const auto& x : all)
      if (x.choice == choice_digest(id))
        res += x.uid + '@' + std::to_string(x.press) + ' ';
    return res;
  }

  message_id last_id = 100;
};

/// The channel has the messages 1 and 2.
struct thread_rules_test : testing::Test, thread_world {
  thread_rules_test() {
    raise_level();
    post();
    post();
  }
};

/// `card_rules_test.cpp` tests the presses of later levels.
struct presses_of_level_7_test : testing::Test, thread_world {
  presses_of_level_7_test() {
    begin_at_level(seventh_feature_level);
    post();
    post();
  }
};

} // namespace

TEST(thread_level_test, rejects_the_record_of_a_reply_as_earlier_releases_do) {
  thread_world old;
  old.begin_at_level(sixth_feature_level);
  old.post();
  EXPECT_EQ(old.post({1, 101}).error, errc::corrupt);
}

TEST_F(thread_rules_test, puts_an_answer_to_a_reply_into_the_same_thread) {
  answer({1, 2, 3});
  node.state_checkpoint();
  answer({5});
  EXPECT_EQ(thread_of(1), "1(3) 3 5 6");
  EXPECT_EQ(thread_of(6), "1(3) 3 5 6");
  EXPECT_EQ(thread_of(2), "2(1) 4");
  EXPECT_EQ(reached_by(6), "ann ");
  EXPECT_EQ(reached_by(1), "");
}

TEST_F(thread_rules_test, lets_a_reply_reach_the_last_ten_writers) {
  for (const auto* uid : {"a", "b", "c", "d", "e", "f", "g", "h", "i", "j"})
    post({1, 101}, uid);
  press("presser", "yes");
  post({2, 102}, "elsewhere");
  while (last_id < 400)
    post();
  for (const auto* uid : {"k", "j", "sender"})
    post({1, 101}, uid);
  EXPECT_EQ(reached_by(303), "j k i h g f e d c b ann ");
  EXPECT_EQ(reached_by(4), "a ann ");
  EXPECT_EQ(reached_by(13), "ann ") << "a press reaches no writer";
}

TEST_F(thread_rules_test, writes_no_row_without_a_true_parent) {
  run(edit(2, "new"));
  for (const command::reply_link x :
       {command::reply_link{3, 103, 7}, {1, 102, 7}, {2, 101, 7}, {99, 199, 7}})
    EXPECT_EQ(post(x).error, errc::none);
  hide("a", 1);
  answer({1});
  node.state_checkpoint();
  for (const auto* table : {"thread", "thread_reply", "reply_root",
                            "first_press", "reaction_state"})
    EXPECT_EQ(count(table), 0) << table;
}

TEST_F(thread_rules_test, takes_answers_to_messages_whose_rows_are_erased) {
  answer({1, 1});
  run(deletion({1, 3}));
  run(edit(4, "new"));
  erase();
  answer({1, 3, 4});
  EXPECT_EQ(thread_of(1), "1(4) 4 5 6 7");
}

TEST_F(thread_rules_test, counts_no_reply_that_is_hidden_from_the_reader) {
  answer({1, 1, 1});
  EXPECT_EQ(thread_of(5, 3), "1(2) 4 5");
  EXPECT_EQ(thread_of(3, 3), "3(0)");
  hide("a", 4);
  EXPECT_EQ(thread_of(5), "1(1) 5");
  hide("a");
  EXPECT_EQ(thread_of(1), "1(0)");
}

TEST_F(thread_rules_test, does_not_subtract_a_recalled_reply_at_its_removal) {
  answer({1, 1});
  run(deletion({3}));
  hide("a", 3);
  run(command::messages_remove{1, 3, {}});
  EXPECT_EQ(thread_of(4), "1(1) 4");
}

TEST_F(thread_rules_test, counts_no_reply_whose_lifetime_has_ended) {
  post({1, 101}, "ben", 1);
  answer({1});
  storage::message_lifetimes lifetimes;
  lifetimes.begin_step(node.make.head().log_time + 3'600'000, true);
  EXPECT_EQ(roles().all.at(0).replies, 2U);
  EXPECT_EQ(roles(&lifetimes).all.at(0).replies, 1U);
}

TEST_F(thread_rules_test, reads_the_roles_of_many_replies_in_several_steps) {
  for (int i = 0; i < 300; ++i)
    answer({2});
  const auto found = roles();
  EXPECT_LT(found.covered, 300U);
  EXPECT_EQ(found.all.size(), found.covered - 1);
  EXPECT_EQ(found.all.at(0).replies, 300U);
  EXPECT_EQ(found.all.at(0).last_reply, 302U);
  EXPECT_EQ(found.all.back().root, 2U);
}

TEST_F(presses_of_level_7_test, keeps_the_first_presses_until_the_card_goes) {
  offer("yes");
  press("ben", "yes");
  press("cat", "yes");
  run(deletion({3}));
  press("ben", "yes");
  EXPECT_EQ(presses("yes"), "@3 ben@3 cat@4 ");
  run(deletion({1}));
  press("ben", "yes");
  EXPECT_EQ(presses("yes"), "");
}

TEST_F(presses_of_level_7_test, notes_no_press_before_the_card_has_the_button) {
  offer("yes");
  press("eve", "cash");
  offer("cash");
  press("ben", "cash");
  EXPECT_EQ(presses("cash"), "@4 ben@4 ");
}

} // namespace jindou::test
