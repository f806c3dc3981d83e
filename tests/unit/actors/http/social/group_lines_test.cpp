#include "actors/chat/groups/api/group_lines.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou::actors::http {

namespace {

struct group_lines_test : testing::Test {
  /// Returns the lines as "operator action uid ...;".
  std::string lines_for(const std::vector<command::any>& commands) const {
    std::string res;
    for (const auto& x : member_lines(members, commands)) {
      res.append(x.operator_uid).append(" ").append(x.action.name);
      for (const auto& uid : x.uids)
        res.append(" ").append(uid);
      res += ';';
    }
    return res;
  }

  static constexpr auto subscribers = command::list::subscriber;
  channel_key group{channel_type::group, "g"};
  std::set<std::string> members{"ann", "ben"};
};

TEST_F(group_lines_test, names_only_those_who_really_join_or_leave) {
  EXPECT_EQ(
    lines_for({command::group_add{group, "ann", {"dan", "ben", "", "dan"}}}),
    "ann members_added dan;");
  EXPECT_EQ(lines_for({command::group_remove{group, "ann", {"ben", "zed"}}}),
            "ann members_removed ben;");
  EXPECT_EQ(lines_for({command::group_add{group, "ann", {"ben"}}}), "");
  EXPECT_EQ(lines_for({command::group_remove{group, "ann", {"zed"}}}), "");
}

TEST_F(group_lines_test, names_all_members_of_a_new_group) {
  members.clear();
  EXPECT_EQ(
    lines_for({command::group_create{group, "ben", "ben", {"ann", "ben"}}}),
    "ben created ann ben;");
}

TEST_F(group_lines_test, a_user_who_left_a_moment_ago_does_not_join_unnoticed) {
  EXPECT_EQ(lines_for({command::group_join{group, "ben"}}),
            "ben members_added ben;");
}

TEST_F(group_lines_test, a_reset_in_parts_names_only_the_differences) {
  EXPECT_EQ(
    lines_for({command::members_add{group, subscribers, true, {"cem"}},
               command::members_add{group, subscribers, false, {"ann"}}}),
    " members_removed ben; members_added cem;");
}

TEST_F(group_lines_test, a_new_observer_has_a_line_only_as_a_former_member) {
  EXPECT_EQ(lines_for({command::observers_add{group, {"oli"}}}), "");
  EXPECT_EQ(lines_for({command::observers_add{group, {"oli", "ben"}}}),
            " members_removed ben;");
}

TEST_F(group_lines_test, other_lists_have_no_lines) {
  const auto deny = command::list::deny;
  EXPECT_EQ(lines_for({command::members_add{group, deny, true, {"cem"}},
                       command::members_remove{group, deny, {"ann"}}}),
            "");
}

TEST_F(group_lines_test, an_empty_or_large_group_gets_no_line) {
  EXPECT_EQ(
    lines_for({command::members_remove{group, subscribers, {"ann", "ben"}}}),
    "");
  while (members.size() < line_members_max - 1)
    members.insert(std::to_string(members.size()));
  EXPECT_EQ(lines_for({command::group_add{group, "ann", {"cem"}}}),
            "ann members_added cem;");
  EXPECT_EQ(lines_for({command::group_add{group, "ann", {"cem", "dan"}}}), "");
}

TEST_F(group_lines_test, repeats_write_no_line_but_hide_no_return) {
  std::vector<std::string> written;
  const auto writes = [&written](const group_line& x) {
    const std::vector<std::string_view> recent{written.begin(), written.end()};
    if (repeats_line(x, recent))
      return '-';
    written.push_back(payload_of(x));
    return '+';
  };
  const group_line join{line_actions::added, "rex", {"rex"}};
  const group_line leave{line_actions::removed, "rex", {"rex"}};
  const group_line other_leave{line_actions::removed, "max", {"max"}};
  const group_line removal{line_actions::removed, "ann", {"rex"}};
  const group_line rename{line_actions::renamed, "rex"};
  std::string res;
  for (const auto& x : {join, leave, join, leave, other_leave, join, removal,
                        join, rename, rename})
    res += writes(x);
  EXPECT_EQ(res, "+++-+-+++-");
}

TEST_F(group_lines_test, the_payload_names_ten_users_and_counts_all) {
  group_line x{line_actions::added, "a\"b", std::vector<std::string>(12, "u")};
  EXPECT_EQ(payload_of(x),
            R"({"type":1100,"action":"members_added","operator_uid":"a\"b",)"
            R"("uids":["u","u","u","u","u","u","u","u","u","u"],"count":12,)"
            R"("content":"Members were added"})");
}

} // namespace

} // namespace jindou::actors::http
