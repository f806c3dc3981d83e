#include "actors/chat/reports/inspection/report_tables.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {
namespace {

/// Returns the cells `copy`, `encoding` and `content` of a reported message.
std::vector<std::string> shown_copy(std::string payload, bool is_cut) {
  report x;
  x.evidence.emplace().message = copied_message{
    .from_uid = "eve", .payload = std::move(payload), .is_cut = is_cut};
  const auto row = report_table(x, {}).rows.at(0);
  return {row.begin() + 4, row.begin() + 7};
}

TEST(report_tables_test, shows_a_copy_as_text_only_if_it_is_utf8) {
  using cells = std::vector<std::string>;
  EXPECT_EQ(shown_copy("a\xe4\xb8\xad", false),
            (cells{"whole", "utf8", "a\xe4\xb8\xad"}));
  EXPECT_EQ(shown_copy("a\xe4\xb8", true), (cells{"truncated", "utf8", "a"}));
  EXPECT_EQ(shown_copy("a\xe4\xb8", false), (cells{"whole", "base64", "YeS4"}));
  EXPECT_EQ(shown_copy("\xffxyz", true),
            (cells{"truncated", "base64", "/3h5eg=="}));
}

TEST(report_tables_test, marks_the_rows_of_a_later_filing) {
  report x;
  auto& seen = x.evidence.emplace();
  seen.message = copied_message{.from_uid = "eve", .payload = "a"};
  seen.additions.push_back(
    {.time = 9,
     .message = copied_message{.from_uid = "eve", .payload = "b", .edited = 8},
     .profile = {.name = "Eva"}});
  const report_context now{{{{channel_type::person, "eve"}, "Eve"}}};
  std::vector<std::string> lines;
  for (const auto& row : report_table(x, {}, now).rows)
    lines.push_back(row.at(0) + ',' + row.at(6) + ',' + row.at(8) + ','
                    + row.at(9) + ',' + row.back());
  EXPECT_EQ(lines, (std::vector<std::string>{"message,a,Eve,,", "name,Eva,,,9",
                                             "message,b,Eve,8,9"}));
}

TEST(report_tables_test, an_admin_action_names_only_who_was_affected) {
  const auto user
    = [](const char* uid) { return channel_key{channel_type::person, uid}; };
  const auto ban = bit_of(report_action::ban);
  std::vector<resolved_report> all{{"1", 0, user("max")},
                                   {.id = "2",
                                    .actions = ban,
                                    .target = user("ida"),
                                    .is_target_erased = true}};
  EXPECT_FALSE(resolved_action(all, "Mia"));
  all.push_back({"3", ban, user("eve")});
  all.push_back({"4", bit_of(report_action::recall), user("eve")});
  const auto res = resolved_action(all, "Mia").value_or(admin_action{});
  EXPECT_EQ(res.text, "resolved: recall,ban for eve/1");
  EXPECT_EQ(res.named, std::vector{user("eve")});
}

TEST(report_tables_test, parses_lists_of_actions) {
  EXPECT_EQ(report_actions_in("dismiss"), 0);
  EXPECT_EQ(report_actions_in("ban,recall"),
            bit_of(report_action::ban) | bit_of(report_action::recall));
  for (const auto* wrong : {"", "ban,", ",ban", "ban,dismiss", "Ban"})
    EXPECT_FALSE(report_actions_in(wrong)) << wrong;
}

} // namespace
} // namespace jindou::actors::inspection
