#include "cluster/member/peer_stream.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(peer_stream_test, holds_a_lane_until_the_peer_has_read_it) {
  peer_stream near{100};
  peer_stream far{100};
  near.update({2, 1, true, 1, {}, {true, true, true, true}});
  near.send(0, raft::message{});
  EXPECT_TRUE(near.open(peer::lane::append));
  near.send(1, raft::message{});
  std::vector<peer::batch> out;
  near.seal(out);
  EXPECT_FALSE(near.open(peer::lane::append));
  EXPECT_TRUE(near.open(peer::lane::request));
  ASSERT_EQ(out.at(0).records.size(), 1U) << "one record for all groups";
  far.read(out[0].records[0]);
  EXPECT_TRUE(far.owes_receipt());
  heartbeat receipt;
  far.send(receipt);
  near.confirmed(receipt);
  EXPECT_TRUE(near.open(peer::lane::append));
}

TEST(peer_stream_test, keeps_nothing_for_the_next_link) {
  peer_stream x{100};
  x.update({2, 1, true});
  x.send(0, raft::message{});
  EXPECT_FALSE(x.update({2, 1, true}));
  EXPECT_TRUE(x.update({2, 2, true}));
  std::vector<peer::batch> out;
  x.seal(out);
  EXPECT_TRUE(out.empty());
}

} // namespace jindou::cluster
