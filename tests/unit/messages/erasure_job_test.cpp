#include "messages/chat/users/erasure_job.hpp"
#include "messages/chat/users/user_export.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace jindou {

namespace {

/// The control values of one group, in a cluster of two data groups.
struct erasure_job_test : testing::Test {
  erasure_job_test() {
    apply(start_of_erasure("ann", 1'000));
  }

  void apply(const std::vector<command::any>& all) {
    for (const auto& x : all) {
      if (const auto* put = std::get_if<command::control_put>(&x))
        stored[put->name] = put->value;
      if (const auto* drop = std::get_if<command::control_drop>(&x))
        stored.erase(drop->name);
    }
  }

  std::vector<named_value> values(std::string_view prefix) const {
    std::vector<named_value> res;
    for (const auto& [name, value] : stored)
      if (name.starts_with(prefix))
        res.push_back({1, name, value});
    return res;
  }

  erasure_job job() const {
    return erasure_jobs_in(values(running_erasure_prefix)).at(0);
  }

  /// Reports a group's progress, and returns the job's next round.
  std::uint32_t report(group_id group, const erasure_part& x) {
    apply({job().progress(group, x)});
    return job().round(2);
  }

  void finish(std::uint64_t now) {
    apply(job().end_of_hiding());
    apply(room_for_results(values(finished_erasure_prefix), 1));
    apply(job().end(now));
  }

  std::map<std::string, std::string> stored;
};

} // namespace

TEST_F(erasure_job_test, names_the_user_by_the_beginning_of_a_sha_256) {
  EXPECT_EQ(erasure_key("abc"), "ba7816bf8f01cfea414140de5dae2223");
  EXPECT_EQ(job().key, erasure_key("ann"));
  EXPECT_EQ(job().started, 1'000U);
}

TEST_F(erasure_job_test, runs_rounds_until_one_changes_nothing_in_any_group) {
  EXPECT_EQ(job().round(2), 1U);
  EXPECT_EQ(report(1, {1, 0}), 1U);
  EXPECT_EQ(report(2, {1, 0}), 2U);
  EXPECT_EQ(report(1, {2, 2}), 2U);
  EXPECT_EQ(report(2, {2, 0}), 3U);
  EXPECT_EQ(report(2, {3, 0}), 3U);
  EXPECT_EQ(report(1, {3, 2}), 0U);
}

TEST_F(erasure_job_test, ends_although_every_round_finds_something) {
  constexpr auto last = erasure_rounds_max;
  report(1, {last, last});
  EXPECT_EQ(report(2, {last - 1, last - 1}), last);
  EXPECT_EQ(report(2, {last, last}), 0U);
}

TEST_F(erasure_job_test, keeps_counts_but_not_the_uid_after_hiding) {
  report(1, {2, 1, {5, 1, 0}});
  report(2, {2, 1, {7, 0, 3}});
  apply(job().end_of_hiding());
  for (const auto& [name, value] : stored)
    EXPECT_EQ((name + value).find("ann"), std::string::npos);
  apply({job().confirmation(2)});
  EXPECT_EQ(job().pending({3, 2, 1}), (std::vector<node_id>{1, 3}));
  apply(job().end(2'000));
  ASSERT_EQ(stored.size(), 1U);
  const auto result = finished_erasure_in(stored.begin()->second);
  EXPECT_EQ(result.counts, (erasure_counts{12, 1, 3}));
  EXPECT_EQ(result.finished, 2'000U);
}

TEST_F(erasure_job_test, a_late_write_does_not_revive_a_finished_job) {
  const auto old = job();
  finish(2'000);
  apply({old.progress(1, {1, 1}), old.confirmation(3)});
  EXPECT_TRUE(job().is_leftover());
  apply(job().removal());
  EXPECT_TRUE(values(running_erasure_prefix).empty());
}

TEST_F(erasure_job_test, the_end_of_a_job_keeps_a_newer_job_of_the_user) {
  apply(job().end_of_hiding());
  const auto old = job();
  apply(start_of_erasure("ann", 1'500));
  apply(old.end(2'000));
  EXPECT_TRUE(job().is_hiding());
  EXPECT_EQ(job().started, 1'500U);
}

TEST_F(erasure_job_test, forgets_the_oldest_results) {
  finish(1);
  for (std::size_t i = 1; i <= finished_erasures_max; ++i) {
    EXPECT_TRUE(stored.contains("erased/" + erasure_key("ann")));
    apply(start_of_erasure("u" + std::to_string(i), i));
    finish(1 + i);
  }
  EXPECT_EQ(stored.size(), finished_erasures_max);
  EXPECT_FALSE(stored.contains("erased/" + erasure_key("ann")));
  apply(room_for_results(values(finished_erasure_prefix), 64));
  EXPECT_EQ(stored.size(), finished_erasures_max - 64);
  EXPECT_FALSE(stored.contains("erased/" + erasure_key("u64")));
  EXPECT_TRUE(stored.contains("erased/" + erasure_key("u65")));
}

TEST(export_cursor_test, reads_only_what_it_has_written) {
  const export_cursor x{3, 70'000, 2, 9, {1, "a@b"}};
  EXPECT_EQ(parse_export_cursor(to_string(x)), x);
  for (const auto& text : {to_string(x) + "0", to_string(x) + "-1",
                           to_string(x).substr(0, 26), std::string{"zz"}})
    EXPECT_FALSE(parse_export_cursor(text)) << text;
}

} // namespace jindou
