#include "messages/chat/reports/report_tables.hpp"
#include "messages/tables/feature_rows.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

// Tests the daily limit of reports, their reopening and their expiry.

namespace jindou::test {

namespace {

struct report_rules_test : testing::Test, erasure_world {
  static constexpr std::uint64_t day_ms = keyed::report_row::day_ms;

  report_rules_test() {
    raise_level();
    now() = 20'000 * day_ms;
  }

  std::uint64_t& now() {
    return node.make.head().time;
  }

  /// An empty `text` stands for a recalled message.
  command::applied report(std::string id, const std::string& text = "text",
                          report_reason reason = report_reason::spam) {
    command::report_put x{std::move(id), "ann", report_kind::message, reason};
    x.parts.push_back({.place = keyed::report_place::message,
                       .uid = "eve",
                       .text = text,
                       .is_recalled = text.empty()});
    return run(x);
  }

  std::uint64_t expire(const char* id, std::uint64_t time) {
    return run(command::report_expire{id, time}).changed;
  }

  template <class Row>
  std::vector<Row> stored() {
    return *node.replica().rows().list(keyed::rows_with<Row>());
  }

  std::string copied_text() {
    return stored<keyed::report_part_row>().at(0).text;
  }
};

std::string moderator_notes(erasure_world& in) {
  const auto row = in.node.replica().rows().find<keyed::report_part_row>(
    std::string{"a"}, keyed::report_place::moderator_note);
  return row->value_or(keyed::report_part_row{}).text;
}

TEST_F(report_rules_test, limits_the_reports_of_a_day_but_not_repeats) {
  for (int i = 0; i < 20; ++i)
    report(std::to_string(i));
  node.state_checkpoint();
  now() += day_ms - 1;
  EXPECT_EQ(report("20").error, errc::too_large);
  EXPECT_EQ(report("0").error, errc::none);
  EXPECT_EQ(report("block", "text", report_reason::blocked).changed, 1U);
  run(command::report_close{"0"});
  EXPECT_EQ(report("0").error, errc::too_large);
  ++now();
  EXPECT_EQ(report("20").changed, 1U);
}

TEST_F(report_rules_test, replaces_evidence_only_with_the_text_of_a_reopening) {
  report("a", "first");
  EXPECT_EQ(report("a", "edited").changed, 0U);
  EXPECT_EQ(copied_text(), "first");
  run(command::report_close{"a"});
  report("a", "edited");
  EXPECT_EQ(copied_text(), "edited");
  run(command::report_close{"a"});
  EXPECT_EQ(report("a", "").changed, 1U);
  EXPECT_EQ(copied_text(), "edited");
}

TEST_F(report_rules_test, keeps_each_note_of_the_moderators_once) {
  report("a");
  for (const auto* note : {"not spam", "spam", "", "not spam", "spam"})
    run(command::report_close{"a", 0, note});
  EXPECT_EQ(moderator_notes(*this), "not spam\nspam");
}

TEST_F(report_rules_test, rejects_a_note_that_has_no_room) {
  report("a");
  const auto close = [this](char letter) {
    const std::string note(report_note_bytes_max, letter);
    return run(command::report_close{"a", 0, note}).error;
  };
  for (char letter = 'a'; letter < 'h'; ++letter)
    EXPECT_EQ(close(letter), errc::none);
  const auto before = moderator_notes(*this);
  EXPECT_EQ(close('h'), errc::too_large);
  EXPECT_EQ(close('a'), errc::none);
  EXPECT_EQ(moderator_notes(*this), before);
}

TEST(report_rules_before_level_10, replace_the_note_of_a_moderator) {
  erasure_world world;
  world.begin_at_level(ninth_feature_level);
  world.run(command::report_put{"a", "ann"});
  world.run(command::report_close{"a", 0, "first"});
  world.run(command::report_close{"a", 0, "second"});
  EXPECT_EQ(moderator_notes(world), "second");
}

TEST_F(report_rules_test, deletes_all_rows_30_days_after_the_first_closing) {
  report("a");
  run(command::report_close{"a", 0, "note"});
  const auto end = now() + 30 * day_ms;
  now() += day_ms;
  EXPECT_EQ(run(command::report_close{"a"}).changed, 0U);
  node.state_checkpoint();
  EXPECT_EQ(expire("a", end - 1), 0U);
  EXPECT_EQ(expire("a", end), 1U);
  EXPECT_EQ(stored<keyed::report_row>().size()
              + stored<keyed::report_list_row>().size()
              + stored<keyed::filed_report_row>().size()
              + stored<keyed::report_part_row>().size(),
            0U);
}

TEST_F(report_rules_test, keeps_a_copy_for_90_days_even_after_a_reopening) {
  report("a");
  const auto filed = now();
  run(command::report_close{"a"});
  now() += 29 * day_ms;
  report("a", "");
  EXPECT_EQ(expire("a", filed + 89 * day_ms), 0U);
  EXPECT_EQ(expire("a", filed + 90 * day_ms), 1U);
}

TEST_F(report_rules_test, rejects_texts_beyond_their_limits) {
  const std::string large(keyed::report_part_row::text_bytes_max + 1, 'x');
  EXPECT_EQ(report("a", large).error, errc::invalid_argument);
  EXPECT_EQ(run(command::report_close{"a", 0, large.substr(0, 1'025)}).error,
            errc::invalid_argument);
  EXPECT_TRUE(stored<keyed::daily_reports_row>().empty());
}

} // namespace

} // namespace jindou::test
