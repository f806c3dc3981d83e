#include "actors/chat/reports/report_selection.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {
namespace {

struct report_selection_test : testing::Test {
  using numbers = std::vector<int>;

  /// The reports get the numbers 0, 1, ..., in the order of their times.
  void file(const std::string& reporter, report_reason reason, int count = 1) {
    for (; count > 0; --count) {
      auto id = std::to_string(all.size());
      id.insert(0, keyed::report_id_bytes - id.size(), '0');
      all.push_back({std::move(id),
                     100 + all.size(),
                     report_kind::user,
                     reason,
                     reporter,
                     {channel_type::person, "eve"}});
    }
  }

  /// Reads all pages.
  numbers listed(std::size_t limit = 3) const {
    numbers res;
    std::string after;
    for (auto more = true; more; more = !after.empty()) {
      const auto page = select_reports(all, by, after, limit).value();
      for (const auto& id : page.ids)
        res.push_back(std::stoi(id));
      after = page.next;
    }
    return res;
  }

  std::vector<report_summary> all;
  report_selection by{.order = report_order::serious};
};

TEST_F(report_selection_test, sorts_by_the_reason_and_then_by_age) {
  using enum report_reason;
  for (const auto x : {blocked, other, spam, harassment, sexual, violence,
                       child_safety, violence})
    file("u" + std::to_string(all.size()), x);
  EXPECT_EQ(listed(), (numbers{6, 5, 7, 4, 3, 2, 1, 0}));
  by.order = report_order::oldest;
  EXPECT_EQ(listed(8), (numbers{0, 1, 2, 3, 4, 5, 6, 7}));
}

TEST_F(report_selection_test, puts_the_surplus_of_a_reporter_last) {
  file("troll", report_reason::spam);
  file("troll", report_reason::child_safety, 6);
  file("ann", report_reason::blocked);
  EXPECT_EQ(listed(), (numbers{1, 2, 3, 4, 5, 7, 6, 0}));
  all.erase(all.begin() + 1);
  EXPECT_EQ(listed(), (numbers{2, 3, 4, 5, 6, 7, 0}));
}

TEST_F(report_selection_test, counts_all_erased_reporters_as_one) {
  file("", report_reason::violence, 6);
  file("ann", report_reason::spam);
  EXPECT_EQ(listed(), (numbers{0, 1, 2, 3, 4, 6, 5}));
}

TEST_F(report_selection_test, applies_all_filters_together) {
  file("ann", report_reason::spam, 3);
  file("ann", report_reason::other);
  file("ben", report_reason::spam);
  all[1].kind = report_kind::message;
  all[2].target.id = "max";
  by = {.reason = report_reason::spam};
  EXPECT_EQ(listed(), (numbers{0, 1, 2, 4}));
  by.reporter = "ann";
  EXPECT_EQ(listed(), (numbers{0, 1, 2}));
  by.target = "eve";
  EXPECT_EQ(listed(), (numbers{0, 1}));
  by.kind = report_kind::message;
  EXPECT_EQ(listed(), (numbers{1}));
}

TEST_F(report_selection_test, keeps_a_cursor_valid_when_its_report_is_closed) {
  file("ann", report_reason::spam, 3);
  const auto first = select_reports(all, by, "", 2).value();
  EXPECT_EQ(first.total, 3U);
  all.erase(all.begin() + 1);
  EXPECT_EQ(select_reports(all, by, first.next, 2).value().ids,
            std::vector{all.back().id});
}

TEST_F(report_selection_test, rejects_a_malformed_cursor) {
  const std::string id(keyed::report_id_bytes, '0');
  for (const auto& wrong : {id, "1-" + id, "1-2-3" + id, "-1-2-" + id})
    EXPECT_FALSE(select_reports(all, by, wrong, 1)) << wrong;
}

} // namespace
} // namespace jindou::actors
