#include "cluster/member/proposals/proposal_line.hpp"
#include "tests/unit/cluster/host_world.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

class proposal_line_test : public ::testing::Test {
protected:
  proposal_line_test() {
    line.add(test::proposal(1, 11, {"a", "b", "c"}), 100);
    line.add(test::proposal(1, 12, {"d"}), 200);
  }

  static std::uint64_t own(std::uint64_t count) {
    return proposal_number{2, 5, count}.packed();
  }

  /// Sends the next records. Returns the count and body of each, as in "1a2b".
  std::string send(std::size_t bytes = 1'000) {
    std::vector<byte_span> records;
    line.peek(100, bytes, records);
    line.sent(records.size());
    std::string res;
    for (auto rec : records)
      res.append(std::to_string(record::peek(rec).proposal - own(0)))
        .append(as_text(record::body_of(rec)));
    return res;
  }

  proposal_line line{2, 5};
};

} // namespace

TEST_F(proposal_line_test, sends_one_record_however_small_the_limit) {
  EXPECT_EQ(send(1), "1a");
  EXPECT_EQ(send(), "2b3c4d");
}

TEST_F(proposal_line_test, sends_again_from_where_the_leader_has_stopped) {
  send();
  for (unsigned i = 0; i < proposal_line::stall_ticks; ++i) {
    line.taken(own(2));
    EXPECT_FALSE(line.has_unsent());
    line.tick();
  }
  line.taken(own(2));
  EXPECT_EQ(send(), "3c4d");
  line.aim({3, 1});
  EXPECT_EQ(send(), "1a2b3c4d");
}

TEST_F(proposal_line_test, splits_an_origin_around_other_entries) {
  send();
  apply_order request;
  EXPECT_FALSE(line.committed(own(1), request, 0));
  EXPECT_FALSE(line.committed(own(2), request, 2));
  EXPECT_EQ(line.committed(own(3), request, 3), 100);
  EXPECT_EQ(line.committed(own(4), request, 4), 200);
  ASSERT_EQ(request.origins.size(), 3U);
  EXPECT_EQ(request.origins[0].behind, 2U);
  const auto& x = request.origins[1];
  EXPECT_EQ(std::tuple(x.request, x.first, x.count, x.before, x.behind),
            std::tuple(11U, 2U, 2U, 1U, 0U));
}

TEST_F(proposal_line_test, replaces_expired_records_with_no_ops) {
  EXPECT_FALSE(line.expire(99));
  EXPECT_EQ(line.expire(100)->request, 11U);
  EXPECT_FALSE(line.expire(100));
  EXPECT_TRUE(line.overdue());
  EXPECT_EQ(send(), "1234d");
}

TEST_F(proposal_line_test, notices_numbers_of_its_node_that_it_never_sent) {
  send(1);
  EXPECT_FALSE(line.usurped_by(own(1)));
  EXPECT_FALSE(line.usurped_by(proposal_number{3, 9, 9}.packed()));
  EXPECT_TRUE(line.usurped_by(own(2)));
  EXPECT_TRUE(line.usurped_by(proposal_number{2, 6, 1}.packed()));
}

} // namespace jindou::cluster
