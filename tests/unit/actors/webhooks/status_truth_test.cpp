#include "actors/http/webhooks/status_feed.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

#include <filesystem>
#include <fstream>

namespace jindou::actors::webhooks {

/// Tests that the last entry of a user is true. The feed runs on node 1.
class status_truth_test : public feed_world {
protected:
  status_truth_test() {
    services.session_file = folder.path() + "/online-sessions";
    services.leads_user = [this](auto) { return leads; };
    services.has_majority = [this] { return majority; };
    start();
  }

  void start() {
    taken.clear();
    sessions = {};
    sessions.advance(now);
    restart(std::make_unique<status_feed>(services, &sessions));
  }

  void start_alone() {
    services.has_majority = nullptr;
    start();
  }

  /// The entries show `number` as the connection.
  static online_device device(node_id node, std::uint64_t number,
                              std::uint8_t flag = 0) {
    return {connection_id_of(node, 0, number), flag};
  }

  void own(std::string_view uid, std::uint64_t number, bool online) {
    sessions.apply_own({uid, device(1, number), online});
  }

  void log_in_at_2(const char* uid, std::uint64_t number,
                   std::uint8_t flag = 0) {
    sessions.apply_update(
      2, {.changes = {presence_row{uid, device(2, number, flag)}}});
  }

  void log_out_at_2(const char* uid, std::uint64_t number) {
    sessions.apply_update(
      2, {.changes = {presence_gone{uid, device(2, number).connection}}});
  }

  /// Advances the clocks and returns the entries that were accepted meanwhile.
  texts after(std::int64_t ms) {
    for (auto end = now + ms; now < end; pass(poll_interval_ms))
      sessions.advance(now);
    auto res = delivered();
    taken.clear();
    return res;
  }

  test::temp_folder folder;
  session_ledger sessions;
  bool leads = true;
  bool majority = true;
};

TEST_F(status_truth_test, a_late_logout_does_not_hide_a_login_elsewhere) {
  own("u", 1, true);
  after(5'000);
  status = 500;
  own("u", 1, false);
  after(10'000);
  log_in_at_2("u", 2);
  status = 200;
  EXPECT_EQ(after(3'000), (texts{"u-0-0-1-0-0", "u-0-1-2-1-1"}));
}

TEST_F(status_truth_test, corrects_an_entry_only_for_a_short_time) {
  own("u", 1, true);
  EXPECT_EQ(after(1'000), texts{"u-0-1-1-1-1"});
  log_in_at_2("u", 2, 1);
  EXPECT_EQ(after(5'000), texts{"u-1-1-2-1-2"});
  log_out_at_2("u", 2);
  EXPECT_EQ(after(5'000), texts{});
}

TEST_F(status_truth_test, ends_with_the_login_that_replaced_a_session) {
  own("u", 1, true);
  after(5'000);
  log_in_at_2("u", 2);
  own("u", 1, false);
  EXPECT_EQ(after(1'000), (texts{"u-0-0-1-1-1", "u-0-1-2-1-1"}));
  log_out_at_2("u", 2);
  EXPECT_EQ(after(1'000), texts{"u-0-0-2-0-0"});
}

TEST_F(status_truth_test, the_users_of_a_dead_node_do_not_stay_online) {
  log_in_at_2("left", 1);
  log_in_at_2("moved", 2);
  log_in_at_2("stayed", 3);
  log_out_at_2("left", 1);
  leads = false;
  sessions.link_down(2);
  EXPECT_EQ(after(5'000), texts{});
  own("moved", 4, true);
  after(5'000);
  leads = true;
  EXPECT_EQ(after(2'000), (texts{"left-0-0-1-0-0", "moved-0-0-2-1-1",
                                 "moved-0-1-4-1-1", "stayed-0-0-3-0-0"}));
}

TEST_F(status_truth_test, forgets_what_another_leader_reports) {
  log_in_at_2("u", 1);
  leads = false;
  sessions.link_down(2);
  after(status_entries::orphan_ms + 5'000);
  leads = true;
  EXPECT_EQ(after(2'000), texts{});
}

TEST_F(status_truth_test, follows_a_node_that_returns_with_some_sessions) {
  const presence_update list{true, true, 0, {presence_row{"a", device(2, 1)}}};
  log_in_at_2("a", 1);
  log_in_at_2("b", 2);
  sessions.link_down(2);
  EXPECT_EQ(after(1'000), texts{});
  sessions.apply_update(2, list);
  EXPECT_EQ(after(5'000), texts{"b-0-0-2-0-0"});
  sessions.link_down(2);
  EXPECT_EQ(after(60'000), texts{"a-0-0-1-0-0"});
  sessions.apply_update(2, list);
  EXPECT_EQ(after(2'000), texts{"a-0-1-1-1-1"});
}

TEST_F(status_truth_test, an_isolated_node_holds_its_entries_back) {
  own("u", 1, true);
  after(5'000);
  majority = false;
  own("u", 1, false);
  EXPECT_EQ(after(60'000), texts{});
  log_in_at_2("u", 2);
  majority = true;
  EXPECT_EQ(after(1'000), (texts{"u-0-0-1-0-0", "u-0-1-2-1-1"}));
}

TEST_F(status_truth_test, reports_the_sessions_lost_in_a_crash_once) {
  start_alone();
  own("gone", 1, true);
  own("lost", 2, true);
  own("gone", 1, false);
  after(1'000);
  std::ofstream{services.session_file, std::ios::app} << "a torn record";
  status = 500;
  start();
  after(1'000);
  status = 200;
  start();
  EXPECT_EQ(after(1'000), texts{"lost-0-0-2-0-0"});
  start();
  EXPECT_EQ(after(1'000), texts{});
}

TEST_F(status_truth_test, a_restart_of_the_service_loses_no_entry) {
  own("left", 1, true);
  log_in_at_2("orphan", 2);
  after(1'000);
  status = hang;
  own("left", 1, false);
  sessions.link_down(2);
  after(5'000);
  own("not-in-the-journal", 3, true);
  status = 200;
  restart(std::make_unique<status_feed>(services, &sessions));
  EXPECT_EQ(after(5'000),
            (texts{"orphan-0-0-2-0-0", "not-in-the-journal-0-1-3-1-1",
                   "left-0-0-1-0-0"}));
  start();
  EXPECT_EQ(after(5'000), texts{"not-in-the-journal-0-0-3-0-0"});
}

TEST_F(status_truth_test, a_restarted_member_waits_for_the_other_nodes) {
  own("u", 1, true);
  after(1'000);
  start();
  EXPECT_EQ(after(1'000), texts{});
  log_in_at_2("u", 2);
  EXPECT_EQ(after(2'000), (texts{"u-0-0-1-1-1", "u-0-1-2-1-1"}));
}

TEST_F(status_truth_test, the_journal_does_not_grow_with_ended_sessions) {
  start_alone();
  own("stays", 1, true);
  const std::string uid(session_journal::slack_bytes / 8, 'u');
  for (int i = 0; i < 6; ++i) {
    own(uid, 2, true);
    own(uid, 2, false);
    after(600);
  }
  EXPECT_LT(std::filesystem::file_size(services.session_file),
            session_journal::slack_bytes);
  start();
  EXPECT_EQ(after(1'000), texts{"stays-0-0-1-0-0"});
}

TEST_F(status_truth_test, reports_although_the_journal_cannot_be_written) {
  services.session_file = folder.path() + "/missing/online-sessions";
  start_alone();
  own("u", 1, true);
  EXPECT_EQ(after(1'000), texts{"u-0-1-1-1-1"});
}

} // namespace jindou::actors::webhooks
