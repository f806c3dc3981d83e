#include "storage/schema/page_size.hpp"
#include "storage/start/shrink.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

TEST(page_size_test, is_small_for_a_new_single_node) {
  test::member_store node{1, ""};
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.store->page_bytes(), small_page_bytes);
}

TEST(page_size_test, is_small_after_a_shrink) {
  test::member_store node;
  ASSERT_EQ(node.open(), "");
  ASSERT_EQ(node.drv.store->page_bytes(), test::large_page_bytes);
  node.run(node.make.newest_level());
  node.run(node.message("kept"));
  node.close();
  EXPECT_TRUE(shrink(node.folder.path()));
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.store->page_bytes(), small_page_bytes);
  EXPECT_EQ(node.start().tail.size(), 2U);
}

} // namespace

} // namespace jindou::storage
