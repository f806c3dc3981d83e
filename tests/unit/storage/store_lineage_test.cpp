#include "storage/backup/base/copy_identity.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

TEST(store_lineage_test,
     a_clone_and_its_source_own_nothing_later_of_the_other) {
  store_lineage source{"a", "a", 0};
  store_lineage clone{"b", "a", 100'500};
  EXPECT_TRUE(clone.owns(source, 100));
  EXPECT_TRUE(clone.owns(clone, 101));
  EXPECT_FALSE(clone.owns(source, 101));
  EXPECT_FALSE(source.owns(clone, 101));
  EXPECT_FALSE(clone.owns({"c", "c", 0}, 100));
}

TEST(store_lineage_test, a_replaced_member_disowned_its_earlier_backups) {
  const store_lineage member{"new", "first", 0, "first"};
  EXPECT_TRUE(member.owns({"old", "first", 0, "first"}, 100));
  EXPECT_TRUE(member.owns({"old", "first"}, 100));
  EXPECT_FALSE(member.owns({"clone", "first", 5'000}, 100));
  EXPECT_FALSE(member.owns({"clone", "first", 5'000, "clone"}, 100));
}

TEST(store_lineage_test, keeps_the_first_bootstrap_node_as_origin) {
  start_report x;
  x.data_uuid = "guest";
  x.founder_uuid = "founder";
  EXPECT_EQ(lineage_of(x).origin_uuid, "founder");
  x.origin_uuid = "first founder";
  EXPECT_EQ(lineage_of(x).origin_uuid, "first founder");
}

} // namespace jindou::storage
