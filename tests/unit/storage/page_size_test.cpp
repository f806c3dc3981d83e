#include "storage/schema/page_size.hpp"
#include "storage/start/shrink.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

std::uint64_t page_bytes_after_shrink(test::member_store& node,
                                      std::uint32_t wanted = 0) {
  node.close();
  EXPECT_TRUE(shrink(node.folder.path(), wanted));
  EXPECT_EQ(node.open(), "");
  return node.drv.store->page_bytes();
}

TEST(page_size_test, is_small_for_a_new_single_node) {
  test::member_store node{1, ""};
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.store->page_bytes(), small_page_bytes);
}

TEST(page_size_test, is_small_for_a_new_member_until_it_asks_for_more) {
  test::member_store node;
  node.drv.options.page_bytes = 0;
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(node.drv.store->page_bytes(), small_page_bytes);
  node.run(node.make.newest_level());
  node.run(node.message("kept"));
  EXPECT_EQ(page_bytes_after_shrink(node, large_page_bytes), large_page_bytes);
  EXPECT_EQ(node.start().tail.size(), 2U);
}

TEST(page_size_test, is_large_after_a_shrink_until_the_level_allows_more) {
  test::member_store node;
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(page_bytes_after_shrink(node), large_page_bytes);
  node.run(node.make.newest_level());
  node.run(node.message("kept"));
  EXPECT_EQ(page_bytes_after_shrink(node), small_page_bytes);
  EXPECT_EQ(node.start().tail.size(), 2U);
}

TEST(page_size_test, is_large_for_a_store_near_the_limit_of_erasure) {
  constexpr std::uint64_t gib = 1 << 30;
  EXPECT_EQ(page_bytes_for(schema::version, 32 * gib), small_page_bytes);
  EXPECT_EQ(page_bytes_for(schema::version, 33 * gib), large_page_bytes);
}

} // namespace

} // namespace jindou::storage
