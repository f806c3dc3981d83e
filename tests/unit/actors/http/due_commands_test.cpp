#include "actors/chat/history/api/due_commands.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors::http {

namespace {

/// Returns which of the commands 1 to 9 are due. Each has its number as its
/// version, or else as its time.
std::string due_digits(const due_commands& due, bool has_versions) {
  std::string res;
  for (unsigned i = 1; i <= 9; ++i) {
    stored_message x;
    x.seq = i;
    x.body.list_version = has_versions ? i : 0;
    x.time = has_versions ? 0 : i;
    res += due.contains(x) ? std::to_string(i) : "";
  }
  return res;
}

} // namespace

TEST(due_commands_test, follows_the_read_rule_for_a_user_who_never_left) {
  EXPECT_EQ(due_digits({true}, true), "123456789");
  EXPECT_EQ(due_digits({false}, true), "");
}

TEST(due_commands_test, has_only_the_commands_of_the_memberships) {
  due_commands due{false, {{{}, "u", 0, 3, 0, 3}, {{}, "u", 5, 8, 5, 8}}};
  EXPECT_EQ(due_digits(due, true), "12567");
  EXPECT_EQ(due_digits(due, false), "12567");
  due.periods.back().to_version = 0;
  due.acknowledged = {{"u", {}, 6, 7}};
  EXPECT_EQ(due_digits(due, true), "12589");
}

} // namespace jindou::actors::http
