#include "actors/inspection/alerts/cluster/cluster_figures.hpp"
#include "actors/inspection/port/envelope.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/port/shell_relay.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

using merged_rows = std::vector<std::vector<std::string>>;

node_answer queues_at(node_id node, const std::vector<std::string>& queues) {
  table x;
  x.columns = {{"node", kind::number}, {"queue", kind::number}, {"state"}};
  for (auto& queue : queues)
    x.rows.push_back({std::to_string(node), queue, "idle"});
  x.total = 10;
  return {node, x};
}

TEST(merged_table_test, sorts_all_rows_and_always_lists_silent_nodes) {
  request top;
  top.command = "top";
  top.limit = 2;
  auto x = merged({{1, ended(outcome::failed, "not linked")},
                   queues_at(2, {"9", "1"}),
                   queues_at(3, {"10", "2"})},
                  top);
  EXPECT_EQ(x.rows, (merged_rows{{"3", "10", "idle"},
                                 {"2", "9", "idle"},
                                 {"1", "", "silent: not linked"}}));
  EXPECT_EQ(x.total, 21u);
  EXPECT_EQ(fact_in(x, "silent"), "1");
}

TEST(merged_table_test, takes_no_rows_of_another_shape) {
  auto odd = queues_at(2, {"1"});
  odd.said.columns.resize(1);
  odd.said.rows[0].resize(1);
  auto x = merged({queues_at(1, {}), odd}, {});
  EXPECT_EQ(x.rows,
            (merged_rows{{"2", "", "silent: answers with other columns"}}));
}

TEST(merged_table_test, fails_for_a_wrong_line_and_if_nobody_answers) {
  node_answer silent{2, ended(outcome::failed, "not linked")};
  EXPECT_EQ(merged({silent}, {}).notes.at(0), "node 2: not linked");
  EXPECT_EQ(merged({silent, {3, ended(outcome::usage, "")}}, {}).end,
            outcome::usage);
}

TEST(cluster_figures_test, sees_its_own_lag_by_what_others_have_applied) {
  raft_snapshot x;
  auto& group = x.groups.emplace_back();
  group.id = 7;
  group.last = group.commit = 20;
  group.applied = 10;
  group.peers = {{2, 0, 100, 5}, {3, 100, 60, 5}};
  auto sums = figures_of(x);
  EXPECT_EQ(sums.own.unwritten, 80u);
  EXPECT_EQ(sums.own.unapplied, 90u);
  EXPECT_EQ(sums.peers[2].unwritten, 0u);
  EXPECT_EQ(sums.peers[3].unapplied, 40u);
  EXPECT_EQ(sums.peers[3].worst_group, 7u);
}

/// Tests shell requests from node 1 to node 2. Flow control allows no data on
/// the bulk lane, the stream of the link that carries the responses.
class shell_relay_test : public testing::Test {
protected:
  shell_relay_test() {
    asking->on_link({2, 1, true});
    asked->on_link({1, 1, true});
    asked->answer_by([this](const auto& x, const auto& answer) {
      commands.push_back(x);
      held.push_back(answer);
    });
  }

  void carry(node_id from, shell_relay& to) {
    for (auto& x : std::exchange(sent, {})) {
      x.node = from;
      to.on_batch(x);
    }
  }

  std::vector<peer::batch> sent;
  peer::sender send = [this](auto all) { sent.push_back(all.at(0)); };
  std::shared_ptr<shell_relay> asking = std::make_shared<shell_relay>(1, send);
  std::shared_ptr<shell_relay> asked = std::make_shared<shell_relay>(2, send);
  std::vector<reply_ptr<std::string>> held;
  std::vector<shell_relay::command> commands;
};

TEST_F(shell_relay_test, accepts_a_response_only_from_the_queried_node) {
  auto number = asking->ask(2, "ps");
  carry(1, *asked);
  held.at(0)->answer(std::string{"rows"});
  auto answer = sent;
  carry(3, *asking);
  EXPECT_FALSE(asking->is_answered(number));
  sent = answer;
  carry(2, *asking);
  EXPECT_EQ(asking->take(number), "rows");
  EXPECT_EQ(asking->take(asking->ask(3, "ps")), encode_failure("not linked"));
}

TEST_F(shell_relay_test, names_the_caller_of_an_admin_command) {
  asking->ask(2, "step user:a", "eve");
  asking->ask(2, "step user:b");
  carry(1, *asked);
  ASSERT_EQ(commands.size(), 2u);
  EXPECT_EQ(commands[0].line, "step user:a");
  EXPECT_EQ(commands[0].admin, "eve");
  EXPECT_FALSE(commands[1].admin);
}

TEST_F(shell_relay_test, limits_requests_and_queued_responses) {
  std::uint64_t last = 0;
  for (std::size_t i = 0; i <= shell_relay::answering_max; ++i)
    last = asking->ask(2, "ps");
  carry(1, *asked);
  carry(2, *asking);
  EXPECT_EQ(asking->take(last), encode_failure("takes no questions now"));
  for (auto& x : held)
    x->answer(std::string(shell_relay::answer_bytes_max / 2, 'x'));
  EXPECT_EQ(sent.size(), 2u);
}

} // namespace
} // namespace jindou::actors::inspection
