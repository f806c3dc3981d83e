#include "storage/state/formats/expired_seqs.hpp"
#include "tests/support/memory_tables.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <vector>

namespace jindou::storage {

namespace {

struct expired_seqs_test : testing::Test {
  expired_seqs fresh() {
    return {tables, row};
  }

  void mark(message_seq first, message_seq last, bool expired,
            message_seq step = 1) {
    auto all = fresh();
    for (auto seq = first; seq <= last; seq += step)
      ASSERT_TRUE(all.mark(seq, expired));
  }

  auto rows() {
    return std::ssize(tables.all<expired_row>());
  }

  /// Checks that the stored set of expired messages matches `list`. `list[i]`
  /// is true if the sequence number `base + i + 1` has expired.
  void expect_as(message_seq base, const std::vector<bool>& list) {
    auto all = fresh();
    auto seq = base;
    auto kept = base;
    auto last = base;
    for (bool expired : list) {
      ++seq;
      kept += expired ? 0 : 1;
      last = expired ? last : seq;
      ASSERT_EQ(*all.kept_to(seq), kept) << seq;
      ASSERT_EQ(*all.nth_kept(kept), last) << seq;
    }
  }

  memory_rows tables;
  channel_row row;
};

} // namespace

TEST_F(expired_seqs_test, reads_nothing_for_a_channel_without_any) {
  EXPECT_EQ(*fresh().last_kept(9, 2), 7U);
  EXPECT_EQ(*fresh().last_kept(9, 10), 0U);
  mark(1, 9, false);
  EXPECT_TRUE(tables.all<expired_row>().empty());
}

TEST_F(expired_seqs_test, agrees_with_a_list_at_the_edges_of_all_levels) {
  std::mt19937_64 random{1};
  for (auto base :
       std::vector<message_seq>{0, 65'000, 16'777'000, seq_max - 900}) {
    std::vector<bool> list(900);
    for (int i = 0; i < 12; ++i) {
      auto first = random() % list.size();
      auto end = std::min(list.size(), first + 1 + random() % 600);
      auto step = 1 + random() % 2;
      mark(base + first + 1, base + end, i % 3 != 2, step);
      for (auto at = first; at < end; at += step)
        list[at] = i % 3 != 2;
      expect_as(base, list);
    }
    mark(base + 1, base + list.size(), false);
    EXPECT_EQ(rows(), 0);
  }
}

TEST_F(expired_seqs_test, keeps_and_reads_only_the_ends_of_a_run) {
  mark(2, 12'000, true);
  EXPECT_EQ(rows(), 5);
  tables.scans = 0;
  EXPECT_EQ(*fresh().last_kept(12'000), 1U);
  EXPECT_EQ(tables.scans, 5U);
}

TEST_F(expired_seqs_test, counts_alternating_ones_in_four_reads) {
  mark(2, 12'000, true, 2);
  tables.scans = 0;
  EXPECT_EQ(*fresh().kept_to(12'000), 6'000U);
  EXPECT_EQ(tables.scans, 4U);
}

TEST_F(expired_seqs_test, keeps_its_bytes_and_sees_every_flipped_bit) {
  mark(258, 259, true);
  auto counts_at = [this](int node) {
    return tables.find<expired_row>(node)->value().counts;
  };
  EXPECT_EQ(counts_at(1),
            (byte_vector{std::byte{0}, std::byte{1}, std::byte{1}}));
  EXPECT_EQ(counts_at(3 << 24), byte_vector{std::byte{2}});
  for (const auto& node : tables.all<expired_row>())
    for (std::size_t i = 0; i < 8 * node.counts.size(); ++i) {
      auto flipped = node;
      flipped.counts[i / 8] ^= std::byte{1} << i % 8;
      tables.put(flipped);
      EXPECT_FALSE(fresh().kept_to(300));
      tables.put(node);
    }
  tables.drop<expired_row>(1);
  EXPECT_TRUE(is_damage(fresh().kept_to(300).error()));
}

} // namespace jindou::storage
