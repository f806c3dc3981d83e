#include "cluster/member/peer_codec.hpp"
#include "tests/unit/cluster/core_world.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

/// Returns an encoded Raft AppendEntries message of term 3 in group 1. It
/// carries the entry `rec`, which follows entry 5 of term 2.
byte_vector append_with(const shared_bytes& rec) {
  byte_vector res;
  encode(1, {.term = 3, .index = 5, .log_term = 2, .entries = {{.bytes = rec}}},
         res);
  return res;
}

bool is_message(byte_span bytes) {
  le_reader in{bytes};
  group_message x;
  return decode(in, x) && in.done();
}

} // namespace

TEST(peer_codec_test, takes_only_entries_that_can_follow_in_that_log) {
  EXPECT_TRUE(is_message(append_with(test::stamped(1, 6, 2))));
  for (const auto& rec :
       {test::stamped(2, 6, 2), test::stamped(1, 7, 2), test::stamped(1, 6, 1),
        test::stamped(1, 6, 4), test::stamped(1, 6, 2, "x", UINT64_MAX)})
    EXPECT_FALSE(is_message(append_with(rec)));
}

TEST(peer_codec_test, rejects_a_truncated_or_corrupt_message) {
  auto bytes = append_with(test::stamped(1, 6, 2));
  for (std::size_t n = 0; n < bytes.size(); ++n)
    EXPECT_FALSE(is_message(byte_span{bytes}.first(n)));
  bytes.back() ^= std::byte{1};
  EXPECT_FALSE(is_message(bytes));
}

TEST(peer_codec_test, takes_only_commands_that_the_sender_has_numbered) {
  auto takes = [](record::kind kind, proposal_number number) {
    byte_vector rec(record::head_bytes);
    record::stamp(rec, {.kind = kind, .proposal = number.packed()});
    byte_vector bytes;
    encode(0, std::vector<byte_span>{rec}, bytes);
    le_reader in{bytes};
    group_proposals x;
    return decode(in, 2, x);
  };
  EXPECT_TRUE(takes(record::kind::command, {2, 1, 1}));
  EXPECT_FALSE(takes(record::kind::command, {3, 1, 1}));
  EXPECT_FALSE(takes(record::kind::command, {}));
  EXPECT_FALSE(takes(record::kind::membership, {2, 1, 1}));
}

} // namespace jindou::cluster
