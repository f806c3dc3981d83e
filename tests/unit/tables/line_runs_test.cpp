#include "storage/chat/history/readable_seqs.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <array>
#include <string_view>

// Tests that system lines count as read.

namespace jindou::test {

namespace {

struct line_runs_test : testing::Test, revision_world {
  /// Each letter is a message: "l" a line, "m" the message of a user, "r" a
  /// line with a red dot, and "f" a line that a user has forged.
  void write(std::string_view letters) {
    for (const auto kind : letters) {
      command::append_message x;
      x.channel_type = a.type;
      x.channel_id = a.id;
      x.message_id = node.make.head().index;
      x.from_uid = kind == 'm' || kind == 'f' ? "ann" : well_known::system_uid;
      x.payload = kind == 'm' ? "text" : R"({"type":1100,"count":1})";
      x.flags = kind == 'r' ? command::append_flags::red_dot : 0;
      ASSERT_EQ(run(x).error, errc::none);
    }
  }

  storage::channel& group() {
    return **node.replica().channels().find(a.type, a.id);
  }

  storage::readable_seqs seqs() {
    return {node.replica(), group(), nullptr};
  }

  message_seq unread_after(message_seq read_to) {
    return *seqs().count_unread(read_to, group().head.last_seq);
  }
};

} // namespace

TEST_F(line_runs_test, counts_only_the_messages_between_lines) {
  raise_level();
  write("llmlllmrfl");
  node.state_checkpoint();
  write("ll");
  const std::array<message_seq, 13> unread{4, 4, 4, 3, 3, 3, 3, 2, 1};
  for (message_seq read_to = 0; read_to < unread.size(); ++read_to)
    EXPECT_EQ(unread_after(read_to), unread.at(read_to)) << read_to;
  EXPECT_EQ(*seqs().count_unread(0, 5), 1U);
  node.state_checkpoint();
  EXPECT_EQ(count("line_run"), 3);
}

TEST_F(line_runs_test, takes_status_lines_of_two_users_from_level_7_on) {
  namespace flags = command::append_flags;
  const auto post = [this](const char* uid, std::uint16_t with) {
    command::append_message x;
    x.channel_type = channel_type::person;
    x.channel_id = "ann@ben";
    x.from_uid = uid;
    x.flags = with;
    x.payload = R"({"type":1100,"action":"status","content":"Paid"})";
    run(x);
  };
  const auto level = level_record(sixth_feature_level);
  node.run(
    node.make.other(record::kind::feature_level, record::body_of(level)));
  post("ben", flags::once);
  raise_level();
  post("ben", 0);
  post("ben", flags::once | flags::red_dot);
  post("ann", flags::once | flags::keeps_unread);
  auto& chat
    = **node.replica().channels().find(channel_type::person, "ann@ben");
  storage::readable_seqs readable{node.replica(), chat, nullptr};
  const auto of_ann = *storage::own_messages_of(node.replica(), chat, "ann", 0);
  EXPECT_EQ(*readable.count_unread(0, 4), 3U);
  EXPECT_EQ(*readable.count_unread(0, 4, of_ann), 3U);
}

TEST_F(line_runs_test, follows_deleted_messages_and_deleted_lines) {
  raise_level();
  write("llmlll");
  run(deletion({1, 5}));
  EXPECT_EQ(unread_after(0), 1U);
  run(deletion({3}));
  EXPECT_EQ(unread_after(0), 0U);
}

TEST_F(line_runs_test, finds_the_position_that_leaves_messages_unread) {
  raise_level();
  write("mmlmlllmll");
  for (const message_seq n : {1, 2, 3, 4})
    EXPECT_EQ(unread_after(*seqs().before_unread(10, n)), n);
  EXPECT_EQ(*seqs().before_unread(10, 5), 0U);
}

TEST_F(line_runs_test, forgets_the_runs_that_retention_has_removed) {
  raise_level();
  write("lmllml");
  hide("a", 3);
  remove();
  node.state_checkpoint();
  EXPECT_EQ(count("line_run"), 2);
  EXPECT_EQ(unread_after(3), 1U);
}

TEST_F(line_runs_test, counts_the_lines_from_before_level_6_as_unread) {
  node.run(node.make.level(fifth_feature_level));
  write("ll");
  raise_level();
  write("l");
  EXPECT_EQ(unread_after(0), 2U);
}

} // namespace jindou::test
