#include "cluster/link/admission.hpp"
#include "cluster/link/handshake.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster::link {
namespace {

/// A handshake of release 0.2.0, without its leading protocol range.
constexpr std::string_view released_fields
  = "0200000001000000050000000000000009000000000000000465617374017501660001"
    "030100000002000000030000000100031400000000000000"
    "0a0000000000000028000000000000002700000000000000";

byte_vector from_hex(const std::string& hex) {
  byte_vector res(hex.size() / 2);
  for (std::size_t i = 0; i < res.size(); ++i)
    res[i] = static_cast<std::byte>(std::stoi(hex.substr(2 * i, 2), {}, 16));
  return res;
}

/// Returns the handshake that `released_fields` encodes.
handshake golden_handshake() {
  handshake x;
  x.node = 2;
  x.to = 1;
  x.boot = 5;
  x.process = 9;
  x.cluster_id = "east";
  x.data_uuid = "u";
  x.founder_uuid = "f";
  x.blank = true;
  x.members = {1, 2, 3};
  x.groups = {{20, 10, 3, 40, 39}};
  return x;
}

TEST(link_handshake, reads_only_the_node_of_a_release_that_is_too_old) {
  const auto x
    = decode_handshake(from_hex("01000100" + std::string{released_fields}));
  ASSERT_TRUE(x);
  EXPECT_EQ(x->node, 2U);
  EXPECT_FALSE(have_common_protocol(*x, golden_handshake()));
}

TEST(link_handshake, reads_and_writes_the_handshake_of_release_0_11_0) {
  auto x = golden_handshake();
  x.level_max = tenth_feature_level;
  x.groups[0].role = handshake::role::voter;
  x.groups[0].members_at = 7;
  x.groups[0].applied_members_at = 6;
  const auto bytes = from_hex("01000a00" + std::string{released_fields}
                              + "00000207000000000000000600000000000000");
  EXPECT_EQ(encode(x), bytes);
  EXPECT_EQ(encode(decode_handshake(bytes).value()), bytes);
}

TEST(link_handshake, counts_only_voters_and_follows_a_new_replica_id) {
  raft_snapshot now;
  auto& group = now.groups.emplace_back();
  group.replica = 21;
  group.members = {{11, 1, raft::member_role::learner},
                   {21, 2, raft::member_role::learner},
                   {30, 3}};
  group.members_at = 7;
  group.applied_members_at = 6;
  handshake x;
  x.groups = {{20}};
  const auto said = up_to_date(x, now, 1).groups[0];
  EXPECT_EQ(said.replica, 21u);
  EXPECT_EQ(said.voters, 1);
  EXPECT_EQ(said.yours, 0u);
  EXPECT_EQ(said.role, handshake::role::learner);
  EXPECT_EQ(said.members_at, 7u);
  EXPECT_EQ(said.applied_members_at, 6u);
  EXPECT_EQ(up_to_date(x, now, 3).groups[0].yours, 30u);
  EXPECT_EQ(up_to_date(x, now, 1).level_min, first_feature_level);
  now.target_level = third_feature_level;
  EXPECT_EQ(up_to_date(x, now, 1).level_min, third_feature_level);
}

TEST(link_handshake, accepts_a_blank_bootstrap_node_but_not_its_second_disk) {
  auto second = golden_handshake();
  second.groups = {{20}};
  auto first = second;
  std::swap(first.node, first.to);
  first.data_uuid = "f";
  EXPECT_EQ(objection(first, second), "");
  first.data_uuid = "g";
  EXPECT_NE(objection(first, second).find("node 1 has lost its data"),
            std::string::npos);
}

} // namespace
} // namespace jindou::cluster::link
