#include "messages/catalog/command_traits.hpp"
#include "messages/raft/target_level.hpp"

#include <gtest/gtest.h>

#include <set>

namespace jindou::command {

// The releases decide by these codes. A row that differs would let the replicas
// of a cluster diverge during an upgrade.
TEST(command_traits_test, keeps_the_level_and_erasure_of_released_commands) {
  const std::set always{20, 21, 22, 23, 24, 26, 27, 37,
                        43, 44, 45, 52, 56, 57, 58};
  const std::set if_rejected{1, 15, 25, 28, 29, 33, 36, 50, 51, 60};
  for (std::uint8_t code = 1; code <= 60; ++code) {
    SCOPED_TRACE(int{code});
    auto x = traits_of(op{code});
    EXPECT_EQ(x.level, code <= 19   ? 1U
                       : code <= 24 ? 2U
                       : code <= 37 ? 3U
                       : code <= 52 ? 4U
                                    : 5U);
    EXPECT_EQ(x.erased == erased::always, always.contains(code));
    EXPECT_EQ(x.erased == erased::if_rejected, if_rejected.contains(code));
  }
}

TEST(command_traits_test, keeps_a_code_without_a_row_from_released_levels) {
  EXPECT_EQ(traits_of(op{op_count + 1}).level, newest_feature_level);
  EXPECT_EQ(traits_of(op{0}).level, first_feature_level);
}

TEST(target_level_test, is_stored_by_a_command_that_all_releases_apply) {
  auto rec = target_level_record(3);
  EXPECT_EQ(std::get<control_put>(*decode(rec)),
            (control_put{"target-level", {"\3\0\0\0", 4}}));
  EXPECT_EQ(target_level_in(rec), 3U);
  for (const control_put& other :
       {control_put{"target-level", "3"}, control_put{"level", "1234"}}) {
    rec.clear();
    ASSERT_EQ(encode(other, rec), errc::none);
    EXPECT_FALSE(target_level_in(rec));
  }
}

} // namespace jindou::command
