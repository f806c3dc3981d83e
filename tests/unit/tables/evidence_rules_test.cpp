#include "messages/chat/groups/social_rules.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "storage/chat/reports/report_reads.hpp"
#include "storage/chat/users/scans/user_removal.hpp"
#include "tests/support/managed_files.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <cstdint>
#include <string>

// Tests that evidence is only added, and what an erasure leaves of an offender.

namespace jindou::test {

namespace {

struct evidence_rules_test : testing::Test, erasure_world {
  using place = keyed::report_place;

  static constexpr std::uint64_t day_ms = keyed::report_row::day_ms;

  evidence_rules_test() {
    raise_level();
    now() = 20'000 * day_ms;
  }

  std::uint64_t& now() {
    return node.make.head().time;
  }

  /// Ann reports a message of eve, which follows one of ben.
  command::applied file(std::uint32_t filing, const std::string& text) {
    const keyed::report_part_row message{.place = place::message,
                                         .uid = "eve",
                                         .text = text,
                                         .file_keys = held.key + ' '};
    return run(command::report_file{
      {.id = id, .reporter = "ann", .parts = {{place::target, {}, {1, "eve"}}}},
      filing,
      {{message}, {{place::first_earlier, "ben", {}, "b"}}}});
  }

  /// Returns the texts of all filings, or "none" without the report.
  std::string texts() {
    const auto x
      = *storage::view_of(fetch_report{1, id, true, {}}, node.replica());
    std::string res = x ? "" : "none";
    for (const auto& one : x.value_or(stored_report{}).copies)
      res += one.text;
    return res;
  }

  keyed::file_hold_row hold() {
    return node.replica()
      .rows()
      .find<keyed::file_hold_row>(held.key, held.holder.kind, id)
      ->value_or(keyed::file_hold_row{});
  }

  void erase_user(const char* uid, erasure_exceptions kept) {
    const auto started = ++now();
    for (const auto is_first : {true, false}) {
      node.compact();
      storage::scanned_store store{node.connect()};
      storage::user_removal walk{store, 1, uid, is_first};
      for (walk.keep(kept, started); walk.busy();) {
        const auto step = *walk.step();
        for (const auto& x : step.commands)
          EXPECT_EQ(run(x).error, errc::none);
        for (const auto& change : step.changes)
          for (const auto& x : change.commands)
            run(x);
      }
    }
    if (held.key.starts_with(files_prefix_of(uid)))
      run(command::holds_revoke{{held}, true});
  }

  const std::string id = std::string(32, '1');
  const keyed::hold_id held{picture_of("eve"),
                            {keyed::holder_kind::report, id}};
};

} // namespace

TEST_F(evidence_rules_test, adds_each_filing_once_up_to_the_limit) {
  EXPECT_EQ(file(1, "1").changed, 1U);
  EXPECT_EQ(file(1, "twice").changed, 0U);
  EXPECT_EQ(file(2, "2").changed, 0U);
  EXPECT_EQ(texts(), "1b2b");
  for (std::uint32_t n = 3; n <= 9; ++n) {
    run(command::report_close{id});
    EXPECT_EQ(file(n, std::to_string(n)).changed, 1U);
  }
  EXPECT_EQ(texts(), "1b2b3b4b5b6b7b8b");
  EXPECT_EQ(file(9, std::string(8'193, 'x')).error, errc::invalid_argument);
}

TEST_F(evidence_rules_test, expires_each_filing_after_its_own_90_days) {
  const auto first = now();
  run(command::hold_put{held});
  run(command::report_put{.id = id,
                          .reporter = "ann",
                          .parts = {{place::message, "eve", {}, "<older>"}}});
  now() += 10 * day_ms;
  file(1, "1");
  now() += 50 * day_ms;
  file(2, "2");
  run(command::report_expire{id, first + (90 * day_ms)});
  node.state_checkpoint();
  EXPECT_EQ(count("report_part") + count("file_use"), 2);
  EXPECT_EQ(texts(), "1b2b");
  run(command::report_expire{id, first + (100 * day_ms)});
  EXPECT_EQ(texts(), "2b");
  EXPECT_EQ(hold().uses, 1U);
  EXPECT_EQ(run(command::report_expire{id, first + (150 * day_ms)}).changed,
            1U);
  node.state_checkpoint();
  EXPECT_EQ(count("report_copy") + count("report_list") + count("file_use"), 0);
  EXPECT_FALSE(hold().is_live());
}

TEST_F(evidence_rules_test, deletes_all_filings_30_days_after_the_closing) {
  file(1, "1");
  run(command::report_close{id});
  run(command::report_expire{id, now() + (30 * day_ms)});
  EXPECT_EQ(texts(), "none");
}

TEST_F(evidence_rules_test,
       keeps_an_erased_offender_until_the_report_is_closed) {
  run(command::hold_put{held});
  file(1, "<insult>");
  erase_user("ben", {.keeps_reports = true});
  erase_user("eve", {.keeps_reports = true});
  EXPECT_EQ(texts(), "<insult>");
  EXPECT_TRUE(hold().is_live());
  run(command::report_close{id, 0, "<note>"});
  EXPECT_EQ(texts(), "");
  EXPECT_EQ(hold().revoked, keyed::revocation::erased);
  erase();
  for (const auto* text : {"<insult>", "<note>"})
    EXPECT_FALSE(files_hold(text)) << text;
  EXPECT_EQ(count("kept_subject") + count("report_part"), 0);
}

TEST_F(evidence_rules_test, keeps_no_offender_of_a_closed_report_or_unasked) {
  run(command::hold_put{held});
  file(1, "1");
  erase_user("eve", {.keeps_reports = true});
  erase_user("eve", {});
  EXPECT_EQ(texts(), "b");
  EXPECT_FALSE(hold().is_live());
  file(2, "2");
  run(command::report_close{id});
  erase_user("eve", {.keeps_reports = true});
  EXPECT_EQ(texts(), "bb");
}

TEST_F(evidence_rules_test, releases_a_file_with_the_last_copy_that_names_it) {
  run(command::hold_put{held});
  std::uint32_t filing = 0;
  for (const auto* forwarder : {"ben", "cat"})
    run(command::report_file{
      {.id = id, .reporter = "ann"},
      ++filing,
      {{{place::first_earlier, forwarder, {}, "x", held.key + ' '}}}});
  erase_user("ben", {});
  EXPECT_EQ(hold().uses, 1U);
  erase_user("cat", {.keeps_reports = true});
  EXPECT_EQ(hold().phase, keyed::hold_phase::released);
}

TEST_F(evidence_rules_test, keeps_only_a_removal_from_before_the_erasure) {
  const auto group = new_user_group("ann", "1");
  const auto join = [&](const char* uid) {
    return run(command::group_join{group, uid}).error;
  };
  run(command::group_create{group, "ann", "ann", {"ann", "ben", "cat", "eve"}});
  run(command::group_settings{group, "ann", {}, true});
  run(command::group_remove{group, "ann", {"cat", "eve"}});
  run(command::group_add{group, "ann", {"cat"}});
  for (const auto* uid : {"ben", "cat", "eve"})
    erase_user(uid, {.keeps_removals = true});
  node.state_checkpoint();
  EXPECT_EQ(count("removed_member"), 0);
  EXPECT_EQ(join("ben"), errc::none);
  EXPECT_EQ(join("cat"), errc::none);
  EXPECT_EQ(join("eve"), errc::denied);
  run(command::group_add{group, "ann", {"eve"}});
  run(command::group_remove{group, "eve", {"eve"}});
  EXPECT_EQ(join("eve"), errc::none);
}

TEST(erasure_exceptions_test, are_stored_with_the_uid_and_leave_with_it) {
  const auto start = start_of_erasure("eve", 5, {true, true});
  const auto& put = std::get<command::control_put>(start.front());
  const std::vector<named_value> values{{1, put.name, put.value}};
  const auto job = erasure_jobs_in(values).at(0);
  EXPECT_TRUE(job.uid == "eve" && job.kept.keeps_reports
              && job.kept.keeps_removals);
  EXPECT_EQ(std::get<command::control_drop>(job.end_of_hiding().back()).name,
            put.name);
}

} // namespace jindou::test
