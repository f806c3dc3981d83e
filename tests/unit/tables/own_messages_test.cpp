#include "messages/chat/conversations/kept_unread_row.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/state/formats/own_messages.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <algorithm>
#include <string>
#include <string_view>

// Tests that an automatic reply leaves the read position of its sender alone.

namespace jindou::test {

namespace {

struct own_messages_test : testing::Test, revision_world {
  /// Each letter is a message: "q" a question of ann, "a" an answer of ben, and
  /// "k" a message of ben with `keeps_unread`.
  void write(std::string_view letters) {
    for (const auto kind : letters) {
      command::append_message x;
      x.channel_type = a.type;
      x.channel_id = a.id;
      x.message_id = node.make.head().index;
      x.from_uid = kind == 'q' ? "ann" : "ben";
      x.payload = "text";
      x.flags = kind == 'k' ? command::append_flags::keeps_unread : 0;
      ASSERT_EQ(run(x).error, errc::none);
    }
  }

  message_seq unread(std::string_view uid, message_seq read_to = 0) {
    auto& in = node.replica();
    auto& chat = **in.channels().find(a.type, a.id);
    const auto own = *storage::own_messages_of(in, chat, uid, read_to);
    return *storage::readable_seqs{in, chat, nullptr}.count_unread(
      std::max(read_to, own.answered_to), chat.head.last_seq, own);
  }
};

} // namespace

TEST_F(own_messages_test, counts_the_questions_since_the_last_real_answer) {
  raise_level();
  write("qaqqkk");
  node.state_checkpoint();
  write("qk");
  EXPECT_EQ(unread("ben"), 3U);
  EXPECT_EQ(unread("ben", 5), 1U);
  EXPECT_EQ(unread("ben", 7), 0U);
  EXPECT_EQ(unread("ann"), 1U);
  write("a");
  EXPECT_EQ(unread("ben"), 0U);
  write("kqk");
  EXPECT_EQ(unread("ben"), 1U);
  node.state_checkpoint();
  EXPECT_EQ(count("kept_unread"), 1);
}

TEST_F(own_messages_test, follows_deleted_questions_and_deleted_replies) {
  raise_level();
  write("qkqk");
  run(deletion({2, 4}));
  EXPECT_EQ(unread("ben"), 2U);
  run(deletion({1}));
  EXPECT_EQ(unread("ben"), 1U);
}

TEST_F(own_messages_test, keeps_a_limited_number_of_runs_of_any_length) {
  constexpr auto runs_max = keyed::kept_unread_row::runs_max;
  raise_level();
  write(std::string(runs_max + 1, 'k'));
  EXPECT_EQ(unread("ben"), 0U);
  write("a");
  for (std::size_t i = 0; i <= runs_max; ++i)
    write("qk");
  EXPECT_EQ(unread("ben"), runs_max + 2) << "the oldest reply counts too";
}

TEST_F(own_messages_test, takes_each_message_for_an_answer_before_level_6) {
  node.run(node.make.level(fifth_feature_level));
  write("qk");
  raise_level();
  EXPECT_EQ(unread("ben"), 0U);
}

} // namespace jindou::test
