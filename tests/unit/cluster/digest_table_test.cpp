#include "cluster/member/digest_table.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(digest_table_test, reports_divergence_only_against_a_majority) {
  digest_table x{0};
  x.note(1, 1'024, 7, 3);
  x.note(1, 2'048, 8, 3); // Member 1 is ahead of this node.
  auto first = x.note(0, 1'024, 6, 3);
  EXPECT_EQ(first.differs, 1);
  EXPECT_FALSE(first.odd);
  EXPECT_FALSE(x.note(1, 1'024, 7, 3).differs) << "already reported";
  EXPECT_FALSE(x.note(2, 1'024, 5, 3).odd) << "all differ";
  x.note(2, 2'048, 8, 3);
  EXPECT_TRUE(x.note(0, 2'048, 9, 3).odd);
}

} // namespace jindou::cluster
