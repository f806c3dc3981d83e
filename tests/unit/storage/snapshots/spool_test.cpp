#include "storage/snapshots/spool.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

namespace jindou::storage {

TEST(spool_test, reads_across_its_file_and_its_buffer_and_leaves_no_file) {
  const test::temp_folder dir;
  spool x{dir.path()};
  for (auto fill : {1, 2, 3})
    ASSERT_TRUE(x.append(byte_vector(600'000, static_cast<std::byte>(fill))));
  byte_vector found(600'002);
  ASSERT_TRUE(x.read(599'999, found));
  EXPECT_EQ(found.front(), std::byte{1});
  EXPECT_EQ(std::ranges::count(found, std::byte{2}), 600'000);
  EXPECT_EQ(found.back(), std::byte{3});
  EXPECT_TRUE(std::filesystem::is_empty(dir.path()));
}

} // namespace jindou::storage
