#include "actors/chat/files/inspection/file_alerts.hpp"
#include "actors/chat/push/inspection/push_alerts.hpp"
#include "actors/chat/users/inspection/erasure_alerts.hpp"
#include "actors/inspection/alerts/advice.hpp"
#include "actors/inspection/alerts/alert_rules.hpp"
#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/inspection/alerts/busy_shares.hpp"
#include "actors/inspection/alerts/cluster/cluster_copy.hpp"
#include "actors/inspection/alerts/disk_alerts.hpp"
#include "actors/inspection/alerts/hang_alerts.hpp"
#include "actors/inspection/alerts/jwt_alerts.hpp"
#include "actors/inspection/alerts/offsite_alerts.hpp"
#include "actors/inspection/alerts/service_alerts.hpp"
#include "actors/inspection/alerts/setup_alerts.hpp"
#include "actors/inspection/alerts/webhook_view.hpp"
#include "tests/support/paths.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <set>
#include <sstream>

using namespace jindou;
using namespace jindou::actors::inspection;

namespace {

std::set<std::string> rules_about_services() {
  const auto all = service_alerts({{.row = actors::service_table.data(),
                                    .state = actors::service_state::stuck,
                                    .last_error = {},
                                    .failed_recently = true}});
  return {std::string{all.at(0).rule}, std::string{all.at(1).rule}};
}

std::set<std::string> rules_about_files() {
  using enum deletion_pause;
  std::set<std::string> res;
  file_status x;
  x.is_full = x.has_new_loss = true;
  x.missing_files = 1;
  x.waiting_deletions = 1;
  x.deletion_waited_s = 100'000;
  for (const auto pause : {none, no_delete_url, after_restore}) {
    x.pause = pause;
    for (const auto& one : file_alerts(x))
      res.emplace(one.rule);
  }
  return res;
}

/// The metrics of one minute in which no alert rule is violated.
struct quiet_minute {
  quiet_minute() {
    for (auto& x : loads)
      x.limit = 1'000;
  }

  std::vector<alert> broken() const {
    auto minute = count_all(stats, 0);
    minute.ns = 60'000'000'000;
    return broken_rules(minute, loads, usual, lost);
  }

  /// Returns the rule and subject if there is exactly one alert. Otherwise
  /// returns the number of alerts.
  std::string only() const {
    auto all = broken();
    return all.size() == 1 ? std::string{all[0].rule} + ": " + all[0].what
                           : std::to_string(all.size()) + " alerts";
  }

  metrics stats;
  pool_loads loads{};
  std::array<double, 3> usual{};
  lost_messages lost;
};

alert made_up(std::string_view rule) {
  return {rule, "channel", "", 0};
}

} // namespace

/// Returns a cluster in which the keys of this node have the digest 1.
raft_snapshot with_jwt_keys(std::uint64_t of_peer) {
  const auto profile = [](std::uint64_t digest) {
    return std::make_shared<member_profile>(
      member_profile{{jwt_keys_entry("jwt.jwks-url", 1, digest)}});
  };
  raft_snapshot res;
  res.profile = profile(1);
  res.members = {{.listed = {}, .alive = true, .profile = profile(of_peer)}};
  return res;
}

TEST(alert_rules_test, gives_members_time_to_fetch_the_same_jwt_keys) {
  EXPECT_TRUE(failing_key_fetches(2).empty());
  EXPECT_TRUE(differing_jwt_keys(with_jwt_keys(1)).empty());
  EXPECT_TRUE(differing_options(with_jwt_keys(2)).empty());
  auto broken = differing_jwt_keys(with_jwt_keys(2));
  broken.push_back({broken.at(0).rule, "jwt.secret-file", ""});
  alert_book book;
  EXPECT_TRUE(book.note(broken, 0).begun.empty());
  EXPECT_EQ(book.note(broken, 60'000).begun.at(0).what, "jwt.secret-file");
  EXPECT_TRUE(book.note(broken, 659'999).begun.empty());
  EXPECT_EQ(book.note(broken, 660'000).begun.at(0).what, "jwt.jwks-url");
}

TEST(alert_rules_test, finds_events_that_take_too_long) {
  quiet_minute x;
  auto& sends = x.stats.event(event_type::on_send);
  sends.add(50'000'000, 995, 0);
  sends.add(300'000'000, 5, 0);
  EXPECT_TRUE(x.broken().empty());
  sends.add(300'000'000, 10, 0);
  EXPECT_EQ(x.only(), "JindouEventsSlow: user OnSend");
}

TEST(alert_rules_test, reports_corrupt_messages_without_delay) {
  quiet_minute x;
  x.lost = {2, "message 5 of channel 2/g"};
  ASSERT_EQ(x.only(), "JindouMessagesDamaged: store");
  EXPECT_EQ(
    x.broken()[0].text,
    "corrupt messages in the store: 2, the first is message 5 of channel 2/g");
  alert_book aut;
  EXPECT_EQ(aut.note(x.broken(), 0).begun.size(), 1u);
}

TEST(alert_rules_test, finds_more_than_ten_full_queues) {
  quiet_minute x;
  x.stats.add(counter::channel_queue_full, 10);
  EXPECT_TRUE(x.broken().empty());
  x.stats.add(counter::channel_queue_full);
  EXPECT_EQ(x.only(), "JindouQueueFull: channel");
}

TEST(alert_rules_test, finds_handlers_that_fail) {
  quiet_minute x;
  auto& view = x.stats.handler(event_type::distribute, "view");
  view.add(1, 99, 0);
  view.add(1, 1, 1);
  EXPECT_TRUE(x.broken().empty());
  view.add(1, 1, 1);
  EXPECT_EQ(x.only(), "JindouHandlerErrors: channel Distribute view");
}

TEST(alert_rules_test, finds_a_rate_that_dropped_where_there_was_one) {
  quiet_minute x;
  x.stats.event(event_type::on_send).add(1, 360, 0); // 6 events per second
  x.usual = {10, 0, 0};
  EXPECT_TRUE(x.broken().empty())
    << "a usual rate of 10/s is too low for this rule";
  x.usual = {12, 0, 0};
  EXPECT_TRUE(x.broken().empty());
  x.usual = {12.1, 0, 0};
  EXPECT_EQ(x.only(), "JindouRateDropped: user");
}

TEST(alert_rules_test, finds_a_queue_that_fills) {
  quiet_minute x;
  x.loads[2].longest = 800;
  EXPECT_TRUE(x.broken().empty());
  x.loads[2].longest = 801;
  EXPECT_EQ(x.only(), "JindouQueueFilling: pusher");
}

TEST(alert_rules_test, reports_the_start_and_end_of_an_alert_once) {
  alert_book aut;
  auto full = made_up("JindouQueueFull");
  EXPECT_EQ(aut.note({full}, 1'000).begun.size(), 1u);
  auto again = aut.note({full}, 6'000);
  EXPECT_TRUE(again.begun.empty() && again.ended.empty());
  ASSERT_EQ(aut.active().size(), 1u);
  EXPECT_EQ(aut.active()[0].since_ms, 1'000);
  EXPECT_EQ(aut.note({}, 11'000).ended.size(), 1u);
  EXPECT_TRUE(aut.active().empty());
}

TEST(alert_rules_test, ignores_slow_events_that_end_within_a_minute) {
  alert_book aut;
  auto slow = made_up("JindouEventsSlow");
  EXPECT_TRUE(aut.note({slow}, 0).begun.empty());
  EXPECT_TRUE(aut.note({slow}, 55'000).begun.empty());
  EXPECT_TRUE(aut.note({}, 60'000).ended.empty());
  EXPECT_TRUE(aut.note({slow}, 65'000).begun.empty());
  EXPECT_EQ(aut.note({slow}, 125'000).begun.size(), 1u);
  EXPECT_EQ(aut.active().at(0).since_ms, 65'000);
}

raft_snapshot with_silent_uploader() {
  raft_snapshot res;
  auto& member = res.members.emplace_back();
  member.listed.address.node = 2;
  member.alive = false;
  member.profile = std::make_shared<member_profile>(
    member_profile{.offsite_node = 2, .offsite_until_ms = 1});
  return res;
}

TEST(alert_rules_test, names_its_rules_as_the_file_for_prometheus_does) {
  quiet_minute x;
  x.stats.event(event_type::on_send).add(300'000'000, 600, 0);
  x.stats.add(counter::user_queue_full, 11);
  x.stats.handler(event_type::on_send, "submit").add(1, 1, 1);
  x.usual = {100, 0, 0};
  x.loads[0].longest = 1'000;
  x.lost.count = x.lost.held_groups = 1;
  x.lost.backup_fault = "failed";
  x.lost.hanging_s = 5;
  std::set<std::string> ours;
  x.stats.add(counter::webhook_notify_dropped);
  auto broken = x.broken();
  find_webhook_faults(broken, count_all(x.stats, 0), {{"a", "b", {1, 61'000}}});
  for (auto& a : broken)
    ours.emplace(a.rule);
  cluster_figures cluster;
  cluster.own.unapplied = 100'000;
  EXPECT_TRUE(broken_rules(cluster).empty());
  ++cluster.own.unapplied;
  cluster.leaderless = cluster.total.digests_differing = 1;
  cluster.clock_ahead = cluster.upgrade.due = true;
  cluster.missing = "node 3";
  cluster.members.emplace_back().clock_offset_ms = 1'001;
  for (auto& a : broken_rules(cluster))
    ours.emplace(a.rule);
  for (auto& a : broken_rules(std::vector{member_health{3, 3, 3, "blocked"}}))
    ours.emplace(a.rule);
  ours.emplace(expiring_certificates({{"file", 1}}, 1).at(0).rule);
  raft_snapshot unequal;
  unequal.profile
    = std::make_shared<member_profile>(member_profile{{{"a", "", 1}}});
  unequal.members = {{.listed = {},
                      .alive = true,
                      .profile = std::make_shared<member_profile>(
                        member_profile{{{"a", "", 2}}})}};
  ours.emplace(differing_options(unequal).at(0).rule);
  EXPECT_TRUE(waiting_reports(1, 12 * 3'600 - 1).empty());
  ours.emplace(waiting_reports(1, 12UL * 3'600).at(0).rule);
  EXPECT_TRUE(failing_pushes("apns", 299).empty());
  ours.emplace(failing_pushes("apns", 300).at(0).rule);
  EXPECT_TRUE(late_pushes("apns", 29).empty());
  ours.emplace(late_pushes("apns", 30).at(0).rule);
  ours.emplace(busy_alerts({{"applier", 1, 1}}).at(0).rule);
  ours.emplace(hanging_part("applier", std::chrono::seconds{30}).rule);
  EXPECT_TRUE(skipped_alerts(0).empty());
  ours.emplace(skipped_alerts(1).at(0).rule);
  ours.emplace(failing_key_fetches(3).at(0).rule);
  ours.emplace(differing_jwt_keys(with_jwt_keys(2)).at(0).rule);
  ours.emplace(filling_disk(0, 1, 1).at(0).rule);
  ours.emplace(failed_backup_command("failed").at(0).rule);
  ours.emplace(erasure_alerts({.blocked_checkpoints = 3}).at(0).rule);
  for (const auto& one : offsite_alerts({.started_ms = 1,
                                         .oldest_ms = 1,
                                         .is_failing = true,
                                         .damage_ms = ~0U},
                                        ~0U))
    ours.emplace(one.rule);
  ours.emplace(gone_offsite_member(with_silent_uploader()).at(0).rule);
  ours.emplace(alert_rows::backup_conflict.name); // The node raises it.
  ours.merge(rules_about_files());
  ours.merge(rules_about_services());
  std::erase_if(ours,
                [](const auto& rule) { return advice_for(rule).empty(); });
  std::set<std::string> theirs;
  std::ifstream in{test::in_source("configs/alerts.rules.yml")};
  for (std::string line; std::getline(in, line);)
    if (auto at = line.find("alert: "); at != line.npos)
      theirs.insert(line.substr(at + 7));
  EXPECT_EQ(ours.size(), 47U);
  EXPECT_EQ(theirs.erase("JindouNodeDown"), 1U); // A node cannot raise it.
  EXPECT_EQ(ours, theirs);
}

TEST(alert_rules_test, blames_no_single_clock_without_a_majority) {
  cluster_figures cluster;
  cluster.members
    = {{.listed = {{1, "", 0}}, .alive = true},
       {.listed = {{2, "", 0}}, .alive = true, .clock_offset_ms = 3'200},
       {.listed = {{3, "", 0}}}};
  const auto both = broken_rules(cluster);
  ASSERT_EQ(both.size(), 2U);
  EXPECT_EQ(both[0].what, "node 1");
  EXPECT_TRUE(
    both[0].text.starts_with("its clock is 3.2 s behind that of node 2"));
  EXPECT_EQ(both[1].what, "node 2");
  cluster.members[2].alive = true;
  const auto one = broken_rules(cluster);
  ASSERT_EQ(one.size(), 1U);
  EXPECT_EQ(one[0].what, "node 2");
}

TEST(alert_rules_test, names_the_member_and_the_offset_of_a_wrong_clock) {
  cluster_figures cluster;
  cluster.members = {{.listed = {{1, "", 0}}, .clock_offset_ms = 1'000},
                     {.listed = {{2, "", 0}}, .clock_offset_ms = -3'200}};
  const auto begun = alert_book{}.note(broken_rules(cluster), 0).begun;
  ASSERT_EQ(begun.size(), 1U);
  EXPECT_EQ(begun[0].what, "node 2");
  EXPECT_TRUE(begun[0].text.starts_with("its clock is 3.2 s behind"));
}
