#include "apps/node/start/store_fault.hpp"

#include <gtest/gtest.h>

namespace jindou {

using storage::fault;

TEST(store_fault_test, stays_down_when_the_disk_failed) {
  for (auto x :
       {fault::io, fault::sync, fault::corrupt, fault::readonly, fault::gone})
    EXPECT_EQ(app::code_of_failure(x), 74) << to_string(x);
}

TEST(store_fault_test, stayed_down_for_what_another_start_heals) {
  for (auto x : {fault::threw, fault::no_memory, fault::locked})
    EXPECT_EQ(app::code_of_failure(x), 1) << to_string(x);
}

TEST(store_fault_test, tries_again_when_a_start_may_not_write) {
  auto why = app::store_fault("/d", {fault::readonly, 0, 0, "open /d/LOCK"});
  EXPECT_EQ(why.code, 1);
}

TEST(store_fault_test, tries_again_when_a_disk_is_not_mounted_yet) {
  auto why = app::store_fault("/d", {fault::gone, 0, 0, "store.db is missing"});
  EXPECT_EQ(why.code, 1);
}

} // namespace jindou
