#include "actors/basics/recording/upload_history.hpp"
#include "actors/basics/recording/user_history.hpp"
#include "actors/chat/files/inspection/file_alerts.hpp"
#include "actors/chat/files/inspection/file_tables.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {

namespace {

struct file_tables_test : testing::Test {
  using enum keyed::hold_phase;

  file_tables_test() {
    files.delete_delay = std::chrono::seconds{2};
    files.unsent_age = std::chrono::seconds{30};
  }

  file_hold hold(keyed::hold_phase phase, std::uint64_t since = 100) const {
    file_hold res;
    res.id.key = key;
    res.phase = phase;
    res.changed = res.waits_from = since;
    return res;
  }

  table table_of(const std::vector<file_hold>& all) const {
    option_values options;
    options.files = files;
    hold_table res{key, options};
    for (const auto& x : all)
      res.add(x);
    return std::move(res).end(found);
  }

  std::string state_of(const std::vector<file_hold>& all) const {
    const auto x = table_of(all);
    return fact_in(x, "state") + ' ' + fact_in(x, "until");
  }

  std::string alerts() const {
    std::string res;
    for (const auto& x : file_alerts(status))
      res.append(x.rule);
    return res;
  }

  std::string old_key
    = new_file_key("ann", {2, "g"}, "", as_bytes("0123456789abcdef"));
  std::string key = as_managed_key(old_key);
  option_sections::files files;
  file_status status;
  result<stored_file, std::string> found = stored_file{true, 5};
};

TEST_F(file_tables_test, a_file_stays_until_the_end_of_its_last_hold) {
  EXPECT_EQ(state_of({hold(released), hold(dead, 9'000)}), "released 2100");
  EXPECT_EQ(state_of({hold(released, 500), hold(released)}), "released 2500");
  EXPECT_EQ(state_of({hold(unsent), hold(released)}), "unsent 32100");
  EXPECT_EQ(state_of({hold(unsent), hold(used), hold(barred)}), "used ");
  EXPECT_EQ(state_of({hold(barred), hold(dead)}), "deleting ");
  EXPECT_EQ(state_of({hold(deleted)}), "deleted ");
  auto erased = hold(released, 700);
  erased.revoked = keyed::revocation::erased;
  erased.waits_from = 0;
  EXPECT_EQ(state_of({erased}), "released 700");
}

TEST_F(file_tables_test, tells_an_old_key_from_one_without_a_hold) {
  auto with_extension = hold(used);
  with_extension.id.key += ".png";
  EXPECT_EQ(state_of({with_extension}), "no_hold ");
  key = old_key;
  EXPECT_EQ(state_of({}), "unmanaged ");
}

TEST_F(file_tables_test, counts_the_holds_beyond_the_last_row) {
  std::vector all(rows_max, hold(released));
  all.push_back(hold(used));
  EXPECT_EQ(state_of(all), "used ");
  EXPECT_EQ(table_of(all).rows.size(), rows_max);
  EXPECT_EQ(table_of(all).total, rows_max + 1);
}

TEST_F(file_tables_test, only_a_file_with_a_use_is_missing) {
  auto x = hold(used);
  x.size = 5;
  const auto stored = [&] { return fact_in(table_of({x}), "stored"); };
  EXPECT_EQ(stored(), "yes");
  found = stored_file{true, 0};
  EXPECT_EQ(stored(), "damaged");
  found = stored_file{true};
  EXPECT_EQ(stored(), "yes");
  found = stored_file{};
  EXPECT_EQ(stored(), "no");
  x.uses = 1;
  EXPECT_EQ(stored(), "missing");
  x.phase = released;
  EXPECT_EQ(stored(), "no");
  found = std::string{"timeout"};
  EXPECT_EQ(stored(), "unknown");
}

TEST_F(file_tables_test, an_old_loss_raises_no_alert) {
  status.lost_files = 1;
  EXPECT_EQ(alerts(), "");
  status.has_new_loss = true;
  status.missing_files = 1;
  EXPECT_EQ(alerts(), "JindouFilesMissingJindouFilesLost");
}

TEST_F(file_tables_test, the_quota_starts_again_at_midnight) {
  const auto quota = [this](std::int64_t now_ms) {
    std::string res;
    for (const auto& x : upload_facts({"ann", 1, 70, 3}, files, now_ms))
      res += x.text + ',';
    return res;
  };
  files.daily_uploads_max = 5;
  files.daily_bytes_max = 0;
  EXPECT_EQ(quota(172'799'999), "3,5,70,,");
  EXPECT_EQ(quota(172'800'000), "0,5,0,,");
  files.daily_uploads_max = 0;
  EXPECT_EQ(quota(172'799'999), ",,,,");
}

TEST_F(file_tables_test, each_cause_of_a_waiting_deletion_has_one_alert) {
  status.pause = deletion_pause::no_delete_url;
  EXPECT_EQ(alerts(), "");
  status.waiting_deletions = 1;
  status.deletion_waited_s = 86'400;
  EXPECT_EQ(alerts(), "JindouFileDeletionOff");
  status.pause = deletion_pause::after_restore;
  EXPECT_EQ(alerts(), "JindouFileDeletionPaused");
  status.pause = deletion_pause::by_operator;
  EXPECT_EQ(alerts(), "JindouFileDeletionStuck");
  status.pause = deletion_pause::none;
  EXPECT_EQ(alerts(), "JindouFileDeletionStuck");
  --status.deletion_waited_s;
  EXPECT_EQ(alerts(), "");
  status.is_full = true;
  EXPECT_EQ(alerts(), "JindouFilesFull");
}

TEST_F(file_tables_test, a_failed_transfer_is_an_event_of_its_uploader) {
  user_history all{1 << 20};
  record_failed_transfer(all, key, 408, "too_slow");
  // Anybody can claim this uid.
  const auto name = transfers_name_of("ann");
  history_event forged;
  forged.kind = history_kind::call_rejected;
  forged.uid = name;
  forged.label = "/file/upload";
  all.record(forged, uid_proof::none);
  const auto found = all.find({.uid = "ann", .kind = "upload"}).newest;
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].uid, "ann");
  EXPECT_EQ(found[0].cause, "too_slow");
  EXPECT_EQ(all.find({.uid = "ben"}).total, 0U);
  all.erase([](std::string_view uid) { return uid == "ann"; });
  EXPECT_EQ(all.find({.uid = "ann"}).total, 0U);
}

} // namespace

} // namespace jindou::actors::inspection
