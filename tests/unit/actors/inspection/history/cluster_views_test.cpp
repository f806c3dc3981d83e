// Tests the commands that combine the state of all nodes.

#include "actors/inspection/history/dated_page.hpp"
#include "actors/inspection/history/history_commands.hpp"
#include "actors/inspection/history/recent_log.hpp"
#include "actors/inspection/port/node_scope.hpp"
#include "actors/inspection/port/shell_relay.hpp"
#include "actors/inspection/port/survey.hpp"
#include "tests/unit/actors/inspection/fake_cluster.hpp"

#include <gtest/gtest.h>

#include <map>

namespace jindou::actors::inspection {
namespace {

using row_texts = std::vector<std::string>;

/// Returns the first `count` cells of each row, separated by spaces.
row_texts joined_cells(const table& x, std::size_t count) {
  row_texts res;
  for (const auto& row : x.rows) {
    auto& text = res.emplace_back(row.at(0));
    for (std::size_t i = 1; i < count; ++i)
      text += " " + row.at(i);
  }
  return res;
}

node_answer health_at(node_id node, const std::string& state) {
  table x;
  x.end = state.starts_with("ready") ? outcome::ok : outcome::unhealthy;
  x.facts = {{"state", state}};
  x.columns = {{"since"}, {"alert"}, {"what"}, {"why"}};
  return {node, x};
}

node_answer unlinked(node_id node) {
  return {node, ended(outcome::failed, "not linked"), true};
}

TEST(overview_test, names_the_subject_of_each_alert) {
  auto x = health_at(1, "ready");
  EXPECT_EQ(fact_in(overview_of({x}), "state"), "ok");
  x.said.rows = {{"1", "JindouEventsSlow", "channel Store", ""},
                 {"1", "JindouMemberUnstable", "node 3", ""},
                 {"1", "JindouNodeLagging", "cluster", ""},
                 {"1", "JindouWebhookLagging", "msg.notify", ""},
                 {"1", "JindouBackupMissing", "backup", ""}};
  const auto got = overview_of({x});
  EXPECT_EQ(fact_in(got, "state"), "warning");
  EXPECT_EQ(joined_cells(got, 5),
            (row_texts{"1 warning JindouEventsSlow pool channel",
                       "1 warning JindouMemberUnstable node 3",
                       "1 warning JindouNodeLagging node 1",
                       "1 warning JindouWebhookLagging webhook msg.notify",
                       "1 warning JindouBackupMissing backup "}));
}

TEST(overview_test, is_critical_if_a_node_is_silent_or_not_ready) {
  const auto x = overview_of(
    {health_at(1, "not ready: damaged-groups 1,7; disk-full"),
     health_at(2, "not ready: stopping"), unlinked(3), health_at(4, "ready")});
  EXPECT_EQ(x.end, outcome::unhealthy);
  EXPECT_EQ(fact_in(x, "state"), "critical");
  EXPECT_EQ(fact_in(x, "ready"), "1");
  EXPECT_EQ(fact_in(x, "silent"), "3");
  EXPECT_EQ(joined_cells(x, 5), (row_texts{"1 critical DiskFull store ",
                                           "1 critical GroupsDamaged group 1,7",
                                           "2 critical NodeNotReady node 2",
                                           "3 critical NodeSilent node 3"}));
}

TEST(overview_test, only_warns_of_a_new_member_that_has_not_started) {
  const auto x = overview_of({health_at(1, "ready"), unlinked(4)}, {4});
  EXPECT_EQ(fact_in(x, "state"), "warning");
  EXPECT_EQ(fact_in(x, "ready"), "1");
  EXPECT_EQ(joined_cells(x, 5), (row_texts{"4 warning NodeJoining node 4"}));
  EXPECT_EQ(fact_in(overview_of({unlinked(3), unlinked(4)}, {4}), "state"),
            "critical");
}

TEST(overview_test, groups_the_alerts_of_all_nodes_and_advises_once) {
  std::vector all{health_at(1, "ready"), health_at(2, "ready")};
  all[0].said.rows = all[1].said.rows
    = {{"1", "JindouClockAhead", "", ""}, {"1", "OfANewerRelease", "", ""}};
  const auto x = overview_of(all);
  EXPECT_EQ(joined_cells(x, 1), (row_texts{"1", "2", "1", "2"}));
  EXPECT_EQ(
    x.notes,
    row_texts{
      "JindouClockAhead: Fix the time synchronisation of that machine."});
}

TEST(overview_test, shows_the_last_contact_a_replacement_and_an_upgrade) {
  auto cluster = test::fake_cluster();
  for (auto& group : cluster.groups) {
    group.peers[0].age_ms = -1;
    group.peers[1].age_ms = 300;
  }
  cluster.members[2].listed.state = member_state::awaited;
  cluster.members[2].listed.replacing = true;
  auto x = overview_of({unlinked(2), unlinked(3)});
  add_cluster_state(x, cluster, 1'000);
  EXPECT_EQ(joined_cells(x, 7),
            (row_texts{"2 critical NodeSilent node 2  127.0.0.1:5402",
                       "3 critical NodeSilent node 3 700 127.0.0.1:5403"}));
  EXPECT_EQ(fact_in(x, "changes"), "replace node 3");
  EXPECT_TRUE(fact_in(x, "upgrade").starts_with("Run `upgrade finalize`"));
}

TEST(merged_nodes_test, matches_columns_by_name_and_adds_up_counts) {
  std::vector<node_answer> all{{1, {}}, {2, {}}, unlinked(3)};
  all[0].said.facts = all[1].said.facts = {{"lost", "2", kind::number}};
  all[0].said.columns = {{"a"}};
  all[0].said.rows = {{"a1"}};
  all[1].said.columns = {{"b"}, {"a"}};
  all[1].said.rows = {{"b2", "a2"}};
  all[1].said.notes = {"odd"};
  const auto x = merged_nodes(all, false);
  EXPECT_EQ(joined_cells(x, 3), (row_texts{"1 a1 ", "2 a2 b2"}));
  EXPECT_EQ(fact_in(x, "lost"), "4");
  EXPECT_EQ(x.notes,
            (row_texts{"node 2: odd", "node 3 is silent: not linked"}));
  EXPECT_EQ(joined_cells(merged_nodes(all, true), 2),
            (row_texts{"1 2", "2 2"}));
  EXPECT_EQ(merged_nodes({unlinked(3)}, false).end, outcome::failed);
}

TEST(node_scope_test, relays_arguments_unchanged) {
  request x;
  x.command = "hold";
  x.arguments = {"user:a \"b\""};
  x.options = {{"for", "5s"}, {"node", "2"}};
  EXPECT_EQ(*words_of(relayed_line(x)),
            (row_texts{"hold", x.arguments[0], "--for", "5s"}));
  x.arguments = {"--a"};
  EXPECT_EQ(relayed_line(x), "hold --for 5s -- --a");
}

TEST(survey_test, waits_only_briefly_for_a_member_without_heartbeats) {
  using std::chrono::milliseconds;
  for (const auto alive : {true, false}) {
    auto cluster = std::make_shared<raft_snapshot>(test::fake_cluster());
    cluster->members[1].alive = alive;
    node_parts of;
    of.raft = [cluster] { return cluster; };
    of.relay = std::make_shared<shell_relay>(1, [](const auto&) {});
    of.relay->on_link({2, 1, true});
    std::chrono::nanoseconds now{};
    std::multimap<std::chrono::nanoseconds, std::function<void()>> timers;
    std::vector<node_answer> got;
    survey(
      of,
      [&](auto pause, auto f) { timers.emplace(now + pause, std::move(f)); },
      {{2, "health"}}, [&got](auto all) { got = std::move(all); });
    while (got.empty()) {
      const auto next = timers.extract(timers.begin());
      now = next.key();
      next.mapped()();
    }
    EXPECT_TRUE(got[0].silent);
    EXPECT_EQ(now / milliseconds{1}, alive ? 2'000 : 300);
  }
}

TEST(dated_page_test, returns_each_row_of_all_nodes_once_and_newest_first) {
  std::vector<table> nodes(2);
  nodes[0].columns = nodes[1].columns = {{"node"}, {"at"}, {"no"}};
  // The clock of node 1 has stepped back before its last row.
  nodes[0].rows = {{"1", "10", "9"}, {"1", "10", "10"}, {"1", "2", "11"}};
  nodes[1].rows = {{"2", "10", "1"}, {"2", "100", "2"}};
  row_texts seen;
  std::string after;
  do {
    const auto page
      = dated_page(merged_nodes({{1, dated_page(nodes[0], after, 1)},
                                 {2, dated_page(nodes[1], after, 1)}},
                                false),
                   after, 1);
    ASSERT_EQ(page.total, 5 - seen.size());
    seen.push_back(joined_cells(page, 3).at(0));
    after = fact_in(page, "next");
  } while (!after.empty());
  EXPECT_EQ(seen,
            (row_texts{"2 100 2", "2 10 1", "1 10 10", "1 10 9", "1 2 11"}));
  EXPECT_EQ(dated_page(nodes[0], "x", 1).end, outcome::usage);
}

TEST(recent_log_test, limits_the_number_and_size_of_lines) {
  recent_log x;
  for (std::size_t i = 0; i < 2 * recent_log::lines_max; ++i)
    x.add(3, "warning", "[odd] " + std::string(5'000, 'x'));
  ASSERT_EQ(x.lines().size(), recent_log::lines_max);
  EXPECT_EQ(x.lines().back().event, "odd");
  EXPECT_EQ(x.lines().back().text.size(), recent_log::text_bytes_max);
}

TEST(recent_log_test, keeps_no_text_that_can_quote_the_configuration) {
  recent_log x;
  x.add(1, "error", "[node-reload-failed] unknown key s3cret");
  EXPECT_EQ(x.lines().at(0).event, "node-reload-failed");
  EXPECT_EQ(x.lines().at(0).text.find("s3cret"), std::string::npos);
}

} // namespace
} // namespace jindou::actors::inspection
