#include "actors/inspection/stored/report_tables.hpp"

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
  return {row.end() - 3, row.end()};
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

TEST(report_tables_test, parses_lists_of_actions) {
  EXPECT_EQ(report_actions_in("dismiss"), 0);
  EXPECT_EQ(report_actions_in("ban,recall"),
            bit_of(report_action::ban) | bit_of(report_action::recall));
  for (const auto* wrong : {"", "ban,", ",ban", "ban,dismiss", "Ban"})
    EXPECT_FALSE(report_actions_in(wrong)) << wrong;
}

} // namespace
} // namespace jindou::actors::inspection
