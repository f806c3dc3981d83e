#include "storage/state/applier/query_progress.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <vector>

namespace jindou::storage {

namespace {

class query_progress_test : public testing::Test {
protected:
  /// Makes one attempt, in which the item 0 lacks a lock.
  std::vector<int> attempt(const std::vector<int>& items) {
    aut.begin_attempt();
    return aut.each(items, [this](int x) {
      waits += aut.may_give_way() ? 0 : 1;
      if (x == 0)
        aut.block(1);
      return x;
    });
  }

  query_progress aut;
  int waits = 0;
};

} // namespace

TEST_F(query_progress_test, rejects_another_number_of_items_in_a_retry) {
  EXPECT_TRUE(attempt({1, 0}).empty());
  EXPECT_DEATH(attempt({1, 2, 3}), "invariant-broken");
  EXPECT_DEATH(attempt({1}), "invariant-broken");
  EXPECT_EQ(attempt({1, 2}), (std::vector{1, 2}));
}

TEST_F(query_progress_test, waits_for_one_item_after_attempts_in_vain) {
  for (std::size_t i = 0; i < query_progress::idle_attempts_max; ++i)
    attempt({0, 0, 0});
  EXPECT_EQ(waits, 0);
  attempt({0, 0, 0});
  EXPECT_EQ(waits, 1);
}

} // namespace jindou::storage
