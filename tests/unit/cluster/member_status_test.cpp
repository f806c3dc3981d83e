#include "cluster/member/member_status.hpp"
#include "cluster/member/snapshots/chunk_codec.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

namespace {

member_list list_of_two() {
  return {7,
          "origin",
          {{{1, "a", 5400}, 0, member_state::active, "uuid"},
           {{9, "b", 1}, 4, member_state::awaited, "", 3, true, true}}};
}

member_list_ptr shared_list(member_list x) {
  return std::make_shared<const member_list>(std::move(x));
}

} // namespace

TEST(member_status_test, decodes_a_status_and_rejects_each_prefix_of_it) {
  member_status x{shared_list(list_of_two()),
                  true,
                  80,
                  {2, 3, 4, "why"},
                  {{5, 6, true, false}},
                  third_feature_level};
  auto bytes = encode(x);
  auto back = decode_status(bytes);
  ASSERT_TRUE(back);
  EXPECT_EQ(*back->list, list_of_two());
  EXPECT_EQ(encode(*back), bytes);
  EXPECT_EQ(back->target_level, third_feature_level);
  // The status of release 0.3.0 ends before the target level.
  auto released = bytes.size() - sizeof(feature_level);
  for (std::size_t n = 0; n < bytes.size(); ++n)
    EXPECT_EQ(decode_status(byte_span{bytes}.first(n)).has_value(),
              n == released)
      << n;
}

TEST(member_status_test, appends_a_profile_and_rejects_a_truncated_one) {
  member_status x{shared_list(list_of_two())};
  const auto without = encode(x);
  const member_profile own{{{"search.on", "true", 7}}, 5, 4, "file", "link"};
  x.profile = std::make_shared<member_profile>(own);
  const auto bytes = encode(x);
  EXPECT_EQ(*decode_status(bytes).value().profile, own);
  EXPECT_EQ(decode_status(without).value().profile, nullptr);
  for (auto n = without.size() + 1; n < bytes.size(); ++n)
    EXPECT_FALSE(decode_status(byte_span{bytes}.first(n))) << n;
}

TEST(member_status_test, appends_the_offsite_copy_after_all_older_fields) {
  member_status x{shared_list(list_of_two())};
  member_profile own{{{"search.on", "true", 7}}, 5, 4, "file", "link"};
  x.profile = std::make_shared<member_profile>(own);
  const auto older = encode(x);
  own.offsite_node = 3;
  own.offsite_until_ms = 1'800'000'000'000;
  x.profile = std::make_shared<member_profile>(own);
  auto bytes = encode(x);
  EXPECT_EQ(*decode_status(bytes).value().profile, own);
  bytes.resize(older.size());
  EXPECT_EQ(bytes, older);
}

TEST(member_status_test, ranks_working_webhooks_above_configured_ones) {
  const auto with = [](std::uint8_t all, std::uint8_t failing) {
    return std::make_shared<member_profile>(member_profile{{}, all, failing});
  };
  EXPECT_GT(compare_webhooks(with(1, 0), with(7, 7)), 0);
  EXPECT_GT(compare_webhooks(with(1, 1), with(0, 0)), 0);
  EXPECT_EQ(compare_webhooks(with(1, 1), with(1, 1)), 0);
  EXPECT_EQ(compare_webhooks(with(1, 0), nullptr), 0);
}

TEST(member_status_test, rejects_a_list_whose_places_or_ids_are_invalid) {
  for (auto [node, place] : {std::pair{1U, 4}, {9U, 0}, {9U, 7}, {1'024U, 4}}) {
    auto x = list_of_two();
    x.all[1].address.node = node;
    x.all[1].place = static_cast<member_place>(place);
    EXPECT_EQ(decode_member_list(encode(x)), nullptr) << node << ' ' << place;
  }
}

TEST(member_status_test, only_a_later_list_of_the_same_cluster_supersedes) {
  auto known = shared_list(list_of_two());
  auto later = list_of_two();
  ++later.version;
  EXPECT_TRUE(supersedes(shared_list(later), known));
  EXPECT_FALSE(supersedes(known, shared_list(later)));
  EXPECT_FALSE(supersedes(known, known));
  later.origin = "other";
  EXPECT_FALSE(supersedes(shared_list(later), known));
}

TEST(member_status_test, rejects_a_request_for_an_oversized_chunk) {
  EXPECT_TRUE(
    decode_chunk_request(encode(chunk_request{1, 2, 3, chunk_bytes_max})));
  EXPECT_FALSE(
    decode_chunk_request(encode(chunk_request{1, 2, 3, chunk_bytes_max + 1})));
}

} // namespace jindou::cluster
