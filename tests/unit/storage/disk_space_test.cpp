#include "storage/log/disk_space.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

constexpr std::uint64_t mib = 1 << 20;

class disk_space_test : public testing::Test {
protected:
  disk_space aut{{.free_min = 100 * mib, .reserve = 20 * mib}};
};

} // namespace

TEST_F(disk_space_test, acts_before_a_write_must_fail) {
  aut.measured(100 * mib, 20 * mib);
  EXPECT_FALSE(aut.low());
  aut.measured(100 * mib - 1, 20 * mib);
  EXPECT_TRUE(aut.low());
}

TEST_F(disk_space_test, counts_spare_backups_while_the_disk_takes_writes) {
  aut.spare_backups(90 * mib);
  aut.measured(13 * mib, 20 * mib);
  EXPECT_FALSE(aut.low());
  aut.measured(12 * mib, 20 * mib);
  EXPECT_TRUE(aut.low());
  aut.spare_backups(80 * mib);
  aut.measured(19 * mib, 20 * mib);
  EXPECT_TRUE(aut.low());
}

TEST_F(disk_space_test, asked_for_the_reserve_that_it_had) {
  aut.measured(0, 20 * mib);
  EXPECT_EQ(aut.what_lacks(),
            "100 MiB of disk space are missing: 0 MiB are free, "
            "storage.free-bytes-min asks for 100 MiB");
  aut.measured(100 * mib - 1, 20 * mib);
  EXPECT_TRUE(aut.low());
  aut.measured(100 * mib, 20 * mib);
  EXPECT_FALSE(aut.low());
}

TEST_F(disk_space_test, fills_the_reserve_where_that_leaves_space) {
  aut.measured(0, 15 * mib);
  aut.measured(100 * mib, 15 * mib);
  EXPECT_FALSE(aut.low()) << "messages need not wait for the reserve";
  EXPECT_FALSE(aut.has_space_for_reserve());
  aut.measured(105 * mib, 15 * mib);
  EXPECT_TRUE(aut.has_space_for_reserve());
}

TEST_F(disk_space_test, believes_a_refused_write_more_than_the_free_space) {
  aut.measured(500 * mib, 20 * mib);
  aut.refused();
  EXPECT_TRUE(aut.low());
  aut.measured(500 * mib, 20 * mib, true);
  EXPECT_TRUE(aut.low()) << "the write still waits";
  aut.measured(500 * mib, 20 * mib);
  EXPECT_FALSE(aut.low());
}

TEST_F(disk_space_test, the_free_pages_of_the_store_did_not_count) {
  aut.free_pages(9 * mib);
  aut.measured(90 * mib, 20 * mib);
  EXPECT_TRUE(aut.low());
  EXPECT_TRUE(aut.what_lacks().starts_with("1 MiB of disk space are missing"));
  aut.free_pages(10 * mib);
  aut.measured(90 * mib, 20 * mib);
  EXPECT_FALSE(aut.low());
}

TEST_F(disk_space_test, needs_some_space_outside_the_store) {
  aut.free_pages(500 * mib);
  aut.measured(12 * mib, 20 * mib);
  EXPECT_TRUE(aut.low());
  EXPECT_EQ(aut.what_lacks(),
            "1 MiB of disk space are missing: 12 MiB are free outside the "
            "store, storage.free-bytes-min asks for 12 MiB there");
  aut.measured(13 * mib, 20 * mib);
  EXPECT_FALSE(aut.low());
}

TEST_F(disk_space_test, is_exhausted_only_without_real_space) {
  aut.measured(mib, 20 * mib);
  EXPECT_TRUE(aut.low() && !aut.exhausted());
  aut.measured(mib - 1, 20 * mib);
  EXPECT_TRUE(aut.exhausted());
  aut.measured(50 * mib, 20 * mib, true);
  EXPECT_TRUE(aut.exhausted()) << "a write has failed, and still waits";
  aut.measured(50 * mib, 20 * mib);
  EXPECT_FALSE(aut.exhausted());
}

TEST(disk_space_of_no_bound_test, keeps_messages_off_what_the_reserve_gave) {
  disk_space aut{{.free_min = 0, .reserve = 20 * mib}};
  aut.measured(0, 20 * mib);
  EXPECT_FALSE(aut.low());
  aut.refused();
  aut.measured(5 * mib, 15 * mib);
  EXPECT_TRUE(aut.low());
  EXPECT_NE(aut.what_lacks().find("storage.reserve-bytes asks for 6 MiB"),
            std::string::npos);
  aut.measured(6 * mib, 15 * mib);
  EXPECT_FALSE(aut.low());
}

TEST(disk_space_of_no_bound_test, waits_for_a_little_space_all_the_same) {
  disk_space aut{{}};
  aut.refused();
  aut.measured(mib - 1, 0);
  EXPECT_TRUE(aut.low());
  aut.measured(mib, 0);
  EXPECT_FALSE(aut.low());
}

} // namespace jindou::storage
