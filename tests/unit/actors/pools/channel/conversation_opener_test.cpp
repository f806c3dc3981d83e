#include "actors/pools/channel/members/conversation_opener.hpp"
#include "tests/unit/actors/pools/channel/proposal_log.hpp"

#include <gtest/gtest.h>

namespace jindou::actors {
namespace {

class conversation_opener_test : public testing::Test {
protected:
  bool open_for(const std::vector<std::string>& more, message_seq last_seq) {
    members.add(more);
    return aut.open(members.parts(), members, last_seq);
  }

  test::proposal_log sent;
  subscriber_set members;
  conversation_opener aut{{2, "g____cmd"}, test::group_by_letter, sent.send};
};

TEST_F(conversation_opener_test, creates_each_conversation_once) {
  ASSERT_TRUE(open_for({"ann"}, 3));
  EXPECT_TRUE(aut.busy());
  EXPECT_TRUE(aut.settle(sent.answer(1)));
  EXPECT_FALSE(aut.settle(sent.answer(1)));
  EXPECT_FALSE(open_for({}, 4));
  ASSERT_TRUE(open_for({"amy"}, 5));
  EXPECT_EQ(sent.opening(2).uids, std::vector<std::string>{"amy"});
  EXPECT_EQ(sent.opening(2).read_to, 5u);
  EXPECT_EQ(sent.opening(2).kind, command::conversation_kind::command);
}

TEST_F(conversation_opener_test, skips_the_system_uid) {
  EXPECT_FALSE(open_for({std::string{well_known::system_uid}}, 0));
  EXPECT_TRUE(sent.all.empty());
}

TEST_F(conversation_opener_test, retry_keeps_the_first_read_position) {
  open_for({"ann", "bob"}, 3);
  aut.settle(sent.answer(1, errc::busy));
  aut.settle(sent.answer(2));
  EXPECT_TRUE(aut.refused());
  open_for({}, 9);
  ASSERT_EQ(sent.all.size(), 3u);
  EXPECT_EQ(sent.opening(3), sent.opening(1));
  aut.settle(sent.answer(3));
  EXPECT_FALSE(aut.refused());
}

TEST_F(conversation_opener_test, limits_the_proposals_in_flight) {
  open_for({"a", "b", "c", "d", "e", "f", "g", "h", "i", "j"}, 0);
  EXPECT_EQ(sent.all.size(), proposal_window::in_flight_max);
  for (std::uint64_t request = 1; request <= 10; ++request) {
    EXPECT_TRUE(aut.busy());
    aut.settle(sent.answer(request));
  }
  EXPECT_FALSE(aut.busy());
}

} // namespace
} // namespace jindou::actors
