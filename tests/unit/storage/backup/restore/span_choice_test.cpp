#include "messages/system/time.hpp"
#include "storage/backup/restore/descent.hpp"
#include "storage/backup/restore/restore_report.hpp"
#include "storage/backup/restore/sources/span_choice.hpp"
#include "tests/support/entry_maker.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

namespace {

class span_choice_test : public testing::Test {
protected:
  /// Returns "HISTORY TIME", with a `!` before a gap, or else the error.
  std::string choose(std::optional<std::uint64_t> until_ms,
                     const std::string& history = "") const {
    const auto x = span_choice{all}.choose({until_ms, history, 1'000});
    return x ? x->span.history + ' ' + std::to_string(x->until_ms)
                 + (x->precedes_gap ? "!" : "")
             : x.error();
  }

  static bool is_ambiguous(const std::string& text) {
    return text.starts_with("more than one history can be meant: a, b.");
  }

  /// Adds a span whose log says what it is. Its id is its name.
  restorable_span& add(const std::string& id, std::uint64_t from_ms,
                       std::uint64_t until_ms, std::uint64_t position,
                       std::uint64_t cluster = 0) {
    return all.emplace_back(
      restorable_span{id,
                      id + " store",
                      1,
                      {from_ms},
                      until_ms,
                      false,
                      id,
                      {1, position},
                      position,
                      backup_log::history_tally{position, 7, cluster}});
  }

  static constexpr auto newest = std::nullopt;
  std::vector<restorable_span> all{
    {"a", "store", 1, {100, 150}, 200, false, "a", {1, 50}}};
};

} // namespace

TEST_F(span_choice_test, takes_the_moment_or_the_end_of_an_idle_history) {
  EXPECT_EQ(choose(100), "a 100");
  EXPECT_EQ(choose(170), "a 170");
  EXPECT_EQ(choose(900), "a 200");
  EXPECT_EQ(choose(newest), "a 200");
}

TEST_F(span_choice_test, names_why_a_moment_does_not_exist) {
  EXPECT_TRUE(choose(99).ends_with("which is " + moment_text(100)));
  EXPECT_NE(choose(1'001).find("is in the future"), std::string::npos);
  EXPECT_EQ(choose(newest, "b\n"), "there is no history b\\n");
  all.clear();
  EXPECT_EQ(choose(newest), "there is no complete backup");
}

TEST_F(span_choice_test, never_crosses_a_gap_in_silence) {
  all[0].ends_at_gap = true;
  EXPECT_EQ(choose(newest), "a 200!");
  all.push_back({"b", "store", 1, {300}, 400});
  EXPECT_EQ(choose(200), "a 200");
  EXPECT_TRUE(choose(201).ends_with("before it is " + moment_text(200)));
  EXPECT_TRUE(choose(350, "a").starts_with("no backup has the state"));
  EXPECT_EQ(choose(300), "b 300");
  EXPECT_EQ(choose(newest), "b 400");
  EXPECT_EQ(choose(newest, "a"), "a 200!");
}

TEST_F(span_choice_test, does_not_prefer_a_history_without_a_descent) {
  all.push_back({"b", "restored", 1, {300}, 400});
  EXPECT_TRUE(is_ambiguous(choose(newest)));
  EXPECT_TRUE(is_ambiguous(choose(350)));
  EXPECT_EQ(choose(newest, "a"), "a 200");
  EXPECT_EQ(choose(350, "b"), "b 350");
  all[0].ends_at_gap = true;
  EXPECT_TRUE(is_ambiguous(choose(350)));
}

TEST_F(span_choice_test, follows_the_descent_whatever_the_clock_has_shown) {
  const auto after_a = descent_after(all[0], all);
  all[0].end_ms = 990;
  add("b", 300, 400, 40).descent = after_a;
  EXPECT_EQ(choose(newest), "b 400");
  // The operator tries another moment of the first history.
  const auto after_both = descent_after(all[0], all);
  add("c", 10, 20, 30).descent = after_both;
  EXPECT_EQ(choose(newest), "c 20");
  EXPECT_EQ(all[2].descent.ancestors, std::vector<std::string>{"store"});
}

TEST_F(span_choice_test, takes_none_if_the_predecessor_was_written_later) {
  const auto after_a = descent_after(all[0], all);
  add("b", 300, 400, 90).descent = after_a;
  ++all[0].end.bytes;
  EXPECT_TRUE(is_ambiguous(choose(newest)));
  EXPECT_EQ(choose(newest).find("--history b"), std::string::npos);
  all[0].ends_at_gap = true;
  EXPECT_TRUE(is_ambiguous(choose(350)));
}

TEST_F(span_choice_test, compares_positions_if_the_end_was_not_seen) {
  all[0].position = 50;
  add("b", 300, 400, 90).descent = {"a", 50};
  EXPECT_EQ(choose(newest), "b 400");
  ++all[0].position;
  EXPECT_TRUE(is_ambiguous(choose(newest)));
}

TEST_F(span_choice_test, takes_the_longer_copy_of_a_history_but_no_fork) {
  add("b", 100, 180, 60).id = "a";
  EXPECT_EQ(choose(newest), "b 180");
  all[0].is_fork = all[1].is_fork = true;
  EXPECT_TRUE(is_ambiguous(choose(newest)));
}

TEST_F(span_choice_test, takes_a_member_that_has_the_moment) {
  all.clear();
  add("a", 100, 500, 90, 7).tally->absences = {{200, 300}};
  add("b", 100, 400, 80, 7).tally->absences = {{280, 350}};
  EXPECT_EQ(choose(newest), "a 500");
  EXPECT_EQ(choose(250), "b 250");
  EXPECT_EQ(choose(450), "a 450");
  EXPECT_TRUE(choose(250, "a").ends_with("--history b"));
  EXPECT_TRUE(choose(450, "b").ends_with("--history a"));
  EXPECT_TRUE(choose(290).ends_with(moment_text(200)));
  EXPECT_TRUE(choose(600).ends_with(moment_text(500)));
  // The restore has seen only the backups of the first member.
  const auto after_a = descent_after(all[0], {all[0]});
  add("c", 600, 700, 95, 8).descent = after_a;
  EXPECT_EQ(choose(newest), "c 700");
}

TEST_F(span_choice_test, lets_a_second_attempt_choose_another_moment) {
  all.push_back({"b", "restored", 1, {300}, 400});
  EXPECT_EQ(choose(120), "a 120");
}

TEST_F(span_choice_test, does_not_prefer_a_copy_of_the_data_directory) {
  all.push_back({"b", "store", 1, {300}, 400});
  EXPECT_TRUE(is_ambiguous(choose(newest)));
  // The second history can also follow a gap that the node could not record.
  EXPECT_TRUE(choose(250).starts_with("no backup has the state"));
  EXPECT_EQ(choose(newest, "a"), "a 200!");
}

TEST_F(span_choice_test, does_not_choose_between_members_of_old_logs) {
  all.push_back({"b", "second", 2, {110}, 200});
  EXPECT_TRUE(is_ambiguous(choose(150)));
  EXPECT_EQ(span_choice{all}.candidates({})->size(), 2U);
}

TEST_F(span_choice_test, reports_a_hostile_id_as_text) {
  backup_log::replay_report done;
  done.later.add(test::entry_maker{}(command::group_erase{{2, "{}\n\x1b[2J"}}),
                 180);
  EXPECT_TRUE(undone_text({all[0], 170}, done)
                .ends_with("  erased channel 2/{}\\n\\u001b[2J\n"));
}

} // namespace jindou::storage
