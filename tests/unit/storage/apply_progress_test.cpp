#include "messages/peers/member_list.hpp"
#include "storage/state/applier/apply_progress.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

/// Returns the progress of a request to apply the log entries `first` to
/// `last`, with all of them applied. Each entry uses its log index as its
/// sequence number, storage position and state checksum.
apply_progress applied_range(raft::log_index first, raft::log_index last) {
  auto order = std::make_shared<apply_order>();
  order->first = first;
  order->items.resize(last - first + 1);
  apply_progress res{order};
  for (auto i = first; i <= last; ++i) {
    order->items[i - first].pos = i;
    res.note({.seq = i}, i);
  }
  return res;
}

} // namespace

TEST(apply_progress_test, reports_the_digest_at_the_last_full_interval) {
  auto x = applied_range(1'000, 2'050).reached();
  EXPECT_EQ(x.index, 2'050U);
  EXPECT_EQ(x.digest_index, 2'048U);
  EXPECT_EQ(x.digest, 2'048U);
  EXPECT_EQ(applied_range(1'025, 2'047).reached().digest_index, 0U);
}

TEST(apply_progress_test, reports_the_last_member_list_that_group_0_stored) {
  for (group_id group : {0U, 1U}) {
    auto order = std::make_shared<apply_order>();
    order->group = group;
    order->first = 2;
    for (std::uint64_t version : {1U, 2U, 9U})
      order->items.push_back({shared_bytes{
        record_of(member_list{version, "origin", {{{1, "a", 1}}}})}});
    apply_progress progress{order};
    for (auto error : {errc::none, errc::none, errc::not_allowed})
      progress.note({.error = error}, 0);
    const auto& list = progress.reached().members;
    EXPECT_EQ(list ? list->version : 0, group == 0 ? 2U : 0U);
  }
}

TEST(apply_progress_test, answers_a_proposal_with_its_last_part) {
  proposal_parts parts;
  EXPECT_FALSE(parts.add(applied_range(2, 2), {{}, 7, 0, 1, 0, 1}))
    << "is given up";
  EXPECT_FALSE(parts.add(applied_range(3, 6), {{}, 7, 1, 1, 0, 2}));
  EXPECT_FALSE(parts.add(applied_range(3, 6), {{}, 7, 3, 1, 1, 1}));
  auto all = parts.add(applied_range(7, 9), {{}, 7, 1, 1, 2, 0});
  ASSERT_TRUE(all);
  ASSERT_EQ(all->results.size(), 3U);
  for (unsigned i = 0; i < 3; ++i) {
    EXPECT_EQ(all->results[i].seq, 4 + 2 * i);
    EXPECT_EQ(all->entries[i].pos, 4 + 2 * i);
  }
}

TEST(apply_progress_test, never_answers_with_the_parts_of_another_proposal) {
  proposal_parts parts;
  parts.add(applied_range(2, 2), {{}, 7, 0, 1, 0, 1});
  auto x = parts.add(applied_range(3, 3), {{}, 8, 0, 1, 1, 0});
  EXPECT_EQ(x->error, errc::unknown);
  EXPECT_TRUE(x->results.empty());
}

} // namespace jindou::storage
