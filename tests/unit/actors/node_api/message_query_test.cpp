#include "actors/chat/history/message_query.hpp"

#include <gtest/gtest.h>

namespace jindou::actors {

namespace {

/// Simulates a history read. The message with sequence number n has the id 2n.
/// It is skipped as corrupt if bit n - 1 of `damaged` is set.
history read_around(unsigned damaged, const history_range& x) {
  history res;
  for (auto seq = x.first; seq <= x.last && res.messages.empty(); ++seq)
    if ((damaged >> (seq - 1) & 1) == 0) {
      res.messages.emplace_back().seq = seq;
      res.messages.back().body.message_id = 2 * seq;
    }
  return res;
}

TEST(bisection_test, finds_one_of_seven_in_three_reads_whatever_is_damaged) {
  for (unsigned damaged = 0; damaged < 128; ++damaged)
    for (message_id id = 1; id <= 15; ++id) {
      bisection x{{1, 7}, id};
      for (int i = 0; i < 3 && !x.done(); ++i)
        x.take(read_around(damaged, x.next({})));
      auto there = id % 2 == 0 && (damaged >> (id / 2 - 1) & 1) == 0;
      ASSERT_TRUE(x.done());
      ASSERT_EQ(x.found ? x.found->seq : 0, there ? id / 2 : 0) << damaged;
    }
}

} // namespace

} // namespace jindou::actors
