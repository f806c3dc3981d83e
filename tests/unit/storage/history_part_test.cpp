#include "storage/log/readers/history_part.hpp"
#include "tests/support/entry_maker.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

using order = history_range::order;
using message_seqs = std::vector<message_seq>;

/// Returns a part of a history page with the messages `first` to `last`, except
/// those in `missing`.
history part(message_seq first, message_seq last, message_seqs missing) {
  history res;
  for (auto seq = first; seq <= last; ++seq)
    if (std::ranges::count(missing, seq) == 0)
      res.messages.push_back({{}, {}, seq, 0});
  res.missing = std::move(missing);
  res.last_seq = 100;
  return res;
}

history_range page(order which, message_seq first, message_seq last) {
  return {{2, "g"}, first, last, 10, which};
}

message_seqs seqs_of(const history& x) {
  message_seqs res;
  for (auto& m : x.messages)
    res.push_back(m.seq);
  return res;
}

auto rest_behind(const history_range& range, const history& read) {
  auto all = seqs_of(read);
  all.insert(all.end(), read.missing.begin(), read.missing.end());
  std::ranges::sort(all);
  return rest_of(range, all, read.messages.size());
}

} // namespace

TEST(history_part_test, reads_older_ones_in_place_of_damaged_ones) {
  auto rest = rest_behind(page(order::newest, 1, 0), part(91, 100, {93, 99}));
  ASSERT_TRUE(rest);
  EXPECT_EQ(rest->first, 1U);
  EXPECT_EQ(rest->last, 90U);
  EXPECT_EQ(rest->limit, 2U);
  rest = rest_behind(page(order::newest, 1, 0), part(92, 100, {91}));
  EXPECT_EQ(rest->last, 90U) << "the edge itself is damaged";
}

TEST(history_part_test, reads_newer_ones_where_the_page_goes_up) {
  auto rest = rest_behind(page(order::oldest, 5, 0), part(5, 14, {5}));
  ASSERT_TRUE(rest);
  EXPECT_EQ(rest->first, 15U);
  EXPECT_EQ(rest->last, 0U);
  EXPECT_EQ(rest->limit, 1U);
}

TEST(history_part_test, ends_where_nothing_more_was_asked_for) {
  EXPECT_FALSE(rest_behind(page(order::newest, 1, 0), part(91, 100, {})));
  EXPECT_FALSE(rest_behind(page(order::newest, 1, 9), part(1, 9, {1})));
  EXPECT_FALSE(rest_behind(page(order::newest, 4, 9), part(4, 9, {5})));
  EXPECT_FALSE(rest_behind(page(order::oldest, 4, 9), part(4, 9, {9})));
  auto down = page(order::newest, 4, 9);
  // Allow messages older than `first` to replace corrupt ones.
  down.spare_from = 1;
  EXPECT_EQ(rest_behind(down, part(4, 9, {5}))->first, 1U);
}

TEST(history_part_test, does_not_miss_what_expires_while_it_is_read) {
  command::append_message left;
  left.chan_no = 1;
  left.flags = command::append_flags::expired;
  const std::vector records{shared_bytes{test::entry_maker{}(left)}};
  auto read = history_of({2, "g"}, message_seqs{7}, records);
  EXPECT_TRUE(read.messages.empty() && read.missing.empty());
  EXPECT_EQ(rest_of(page(order::newest, 1, 0), message_seqs{7}, 0)->last, 6U);
}

TEST(history_part_test, keeps_parts_in_the_order_of_seqs) {
  auto down = part(8, 10, {9});
  add_part(down, part(6, 7, {6}), order::newest);
  EXPECT_EQ(seqs_of(down), (message_seqs{7, 8, 10}));
  EXPECT_EQ(down.missing, (message_seqs{6, 9}));
  history up;
  add_part(up, part(1, 3, {2}), order::oldest);
  add_part(up, part(4, 4, {}), order::oldest);
  EXPECT_EQ(seqs_of(up), (message_seqs{1, 3, 4}));
  EXPECT_EQ(up.last_seq, 100U);
}

} // namespace jindou::storage
