#include "messages/catalog/command.hpp"

#include <gtest/gtest.h>

#include <cstdint>

// Tests who may change a ban or a mute, by the marks in the flags.

namespace jindou::command::channel_flags {
namespace {

constexpr auto ban_of_moderator = ban | banned_by_moderator;
constexpr auto mute_of_moderator = send_ban | muted_by_moderator;

std::uint32_t after_flag_put(std::uint32_t before, std::uint32_t flag,
                             bool on) {
  return flag_put{{}, flag, on}.applied_to(before).flags & ~exists;
}

TEST(moderator_marks_test, a_moderator_sets_and_lifts_only_the_named_flag) {
  const auto others = mute_of_moderator | large;
  EXPECT_EQ(after_flag_put(others, ban_of_moderator, true),
            others | ban_of_moderator);
  EXPECT_EQ(after_flag_put(others | ban_of_moderator, ban_of_moderator, false),
            others);
}

TEST(moderator_marks_test, a_moderator_neither_lifts_nor_marks_another_ban) {
  for (const auto on : {true, false}) {
    EXPECT_EQ(after_flag_put(ban, ban_of_moderator, on), ban);
    EXPECT_EQ(after_flag_put(send_ban, mute_of_moderator, on), send_ban);
  }
}

TEST(moderator_marks_test, the_operator_takes_over_or_lifts_a_marked_flag) {
  const auto both = ban_of_moderator | mute_of_moderator;
  EXPECT_EQ(after_flag_put(both, ban, true), ban | mute_of_moderator);
  EXPECT_EQ(after_flag_put(both, send_ban, false), ban_of_moderator);
  EXPECT_EQ(after_flag_put(both, disband, true), both | disband);
}

} // namespace
} // namespace jindou::command::channel_flags
