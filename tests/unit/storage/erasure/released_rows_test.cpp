#include "storage/chat/history/retention/erasure_horizon.hpp"
#include "storage/snapshots/unused_reps.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

namespace jindou::storage {

namespace {

struct released_rows_test : testing::Test, test::erasure_world {
  bool has_some() {
    auto db = node.connect();
    return *has_released_rows(db, health);
  }

  store_health health;
};

} // namespace

TEST_F(released_rows_test, exist_from_a_removal_until_the_sweep) {
  fill(1, 3);
  node.compact();
  EXPECT_FALSE(has_some());
  hide("a");
  remove();
  EXPECT_TRUE(has_some());
  sweep();
  EXPECT_FALSE(has_some());
}

TEST_F(released_rows_test, include_a_trim_that_is_not_saved_yet) {
  health.trimmed[1] = 2;
  EXPECT_TRUE(has_some());
}

TEST_F(released_rows_test, include_a_replica_that_a_snapshot_has_replaced) {
  state_change mark;
  mark.puts.push_back(unused_mark(77, {1, 2}));
  ASSERT_TRUE(node.drv.store->flush({nullptr, &mark, {}, {}}));
  EXPECT_TRUE(has_some());
}

} // namespace jindou::storage
