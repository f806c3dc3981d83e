#include "messages/options.hpp"
#include "tests/support/edit_options.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace jindou {

TEST(shared_options_test, shows_a_change_to_every_copy_and_to_nobody_else) {
  shared_options aut;
  std::vector copies{aut, aut};
  test::edit(aut)->rates.user_burst = 3;
  for (auto& x : copies)
    EXPECT_EQ(x->rates.user_burst, 3U);
  EXPECT_EQ(shared_options{}->rates.user_burst, 0U);
}

TEST(shared_options_test, leaves_a_reader_the_snapshot_that_it_has) {
  shared_options aut;
  auto& held = *aut;
  test::edit(aut)->log.level = "debug";
  test::edit(aut)->log.level = "warn";
  EXPECT_EQ(held.log.level, "info");
}

TEST(shared_options_test, keeps_equal_values_once) {
  shared_options aut;
  auto* first = &*aut;
  test::edit(aut)->log.level = "debug";
  aut.replace({});
  EXPECT_EQ(&*aut, first);
}

} // namespace jindou
