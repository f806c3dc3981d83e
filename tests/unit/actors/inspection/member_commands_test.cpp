#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/dispatcher.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/inspection/fake_cluster.hpp"

#include <gtest/gtest.h>

#include <optional>

namespace jindou::actors::inspection {
namespace {

using row = std::vector<std::string>;
using what = member_request::what;

class member_commands_test : public testing::Test {
protected:
  member_commands_test() {
    parts.node = 1;
    parts.cluster_id = "c7";
    parts.raft = [this] { return std::make_shared<raft_snapshot>(cluster); };
    parts.change = [this](member_request x, reply_ptr<std::string> done) {
      requests.push_back(std::move(x));
      host = std::move(done);
    };
    timing.deadline = std::chrono::steady_clock::time_point::max();
    timing.later = [this](auto, auto f) { timer = std::move(f); };
  }

  /// Starts a command. `response` stays empty while the command waits.
  void start(const std::string& line, const std::string& secret = "operate") {
    response.reset();
    const dispatcher aut{all_commands(parts), {"look", "operate"}};
    aut.ask(encode(question{.secret = secret, .who = "me", .line = line}),
            timing, make_reply<std::string>([this](result<std::string> x) {
              response = *decode_table(*x);
            }));
  }

  void tick() {
    if (auto f = std::exchange(timer, nullptr))
      f();
  }

  /// Runs a command. The Raft host responds to a change with `verdict`.
  table ask(const std::string& line, const std::string& verdict = "") {
    start(line);
    if (host)
      host->answer(verdict);
    tick();
    return response.value();
  }

  /// True if a note or a fact of the last response contains `text`.
  bool says(std::string_view text) const {
    return encode(response.value()).find(text) != std::string::npos;
  }

  raft_snapshot cluster = test::fake_cluster();
  node_parts parts;
  request_timing timing;
  std::vector<member_request> requests;
  std::optional<table> response;
  reply_ptr<std::string> host;
  std::function<void()> timer;
};

TEST_F(member_commands_test, lists_members_with_the_progress_of_their_jobs) {
  cluster.members[2].listed.state = member_state::joining;
  cluster.members[2].copy = {1, 900, 30, "the disk is full"};
  for (auto* line : {"member", "member list", "member status"}) {
    auto rows = ask(line).rows;
    ASSERT_EQ(rows.size(), 3u);
    EXPECT_EQ(rows[0], (row{"1", "127.0.0.1:5401", "active", "yes", "2", "", "",
                            "", "", ""}));
    EXPECT_EQ(rows[2], (row{"3", "127.0.0.1:5403", "joining", "yes", "2", "1",
                            "900", "30", "the disk is full", "add"}));
  }
}

TEST_F(member_commands_test, needs_the_operate_secret_only_for_changes) {
  for (auto* line :
       {"member add 4 localhost:1", "member remove 3", "member replace 3",
        "member set-address 3 localhost:1", "member cancel 3",
        "upgrade finalize", "upgrade finalise"}) {
    start(line, "look");
    EXPECT_EQ(response.value().end, outcome::refused) << line;
  }
  for (auto* line : {"member", "member can-stop 2", "upgrade status"}) {
    start(line, "look");
    EXPECT_EQ(response.value().end, outcome::ok) << line;
  }
  EXPECT_TRUE(requests.empty());
}

TEST_F(member_commands_test, passes_each_change_to_the_host) {
  for (auto [line, kind, port] :
       {std::tuple{"member add 3 [::1]:7", what::add, 7},
        {"member remove 3", what::remove, 0},
        {"member replace 3", what::replace, 0},
        {"member replace 3 localhost:8", what::replace, 8},
        {"member set-address 3 localhost:9", what::set_address, 9},
        {"member cancel 3", what::cancel, 0}}) {
    ASSERT_EQ(ask(line).end, outcome::ok) << line;
    EXPECT_EQ(requests.back().kind, kind);
    EXPECT_EQ(requests.back().node, 3u);
    EXPECT_EQ(requests.back().address.port, port);
  }
}

TEST_F(member_commands_test, rejects_invalid_arguments) {
  for (auto* line :
       {"member grow", "member add 4", "member remove", "member remove 0",
        "member remove 1024", "member remove 3x", "member remove 99999999999",
        "member list 1", "member add 4 localhost", "member add 4 0.0.0.0:1",
        "member add 4 localhost:1,", "upgrade now", "upgrade --without 3"})
    EXPECT_EQ(ask(line).end, outcome::usage) << line;
  EXPECT_TRUE(requests.empty());
}

TEST_F(member_commands_test, needs_tls_for_an_address_on_another_machine) {
  EXPECT_EQ(ask("member add 4 im4:5400").end, outcome::failed);
  EXPECT_TRUE(says("cluster.tls-cert-file"));
  test::edit(parts.config)->cluster.tls_cert_file = "node.pem";
  EXPECT_EQ(ask("member add 4 im4:5400").end, outcome::ok);
}

TEST_F(member_commands_test, adds_any_address_in_a_private_network) {
  test::edit(parts.config)->cluster.private_network = true;
  EXPECT_EQ(ask("member add 4 im4:5400").end, outcome::ok);
}

TEST_F(member_commands_test, warns_of_an_even_number_of_members) {
  ask("member add 4 localhost:1");
  EXPECT_TRUE(says("empty data directory") && says("4 members tolerate"));
  ask("member remove 3");
  EXPECT_TRUE(says("2 members tolerate"));
  cluster = test::fake_cluster(4);
  EXPECT_EQ(ask("member add 5 localhost:1").notes.size(), 1u);
}

TEST_F(member_commands_test, fails_after_a_rejection_or_a_timeout) {
  EXPECT_EQ(ask("member remove 3", "no majority").end, outcome::failed);
  EXPECT_TRUE(says("no majority"));
  timing.deadline = {};
  start("member remove 3");
  EXPECT_EQ(response.value().end, outcome::failed);
  EXPECT_TRUE(says("can still take effect"));
}

TEST_F(member_commands_test, says_whether_a_member_can_stop) {
  cluster.groups[1].peers[1].current = false;
  EXPECT_EQ(ask("member can-stop 3").end, outcome::ok);
  EXPECT_EQ(ask("member can-stop").end, outcome::unhealthy);
  EXPECT_TRUE(says("Node 3 is down or behind"));
  EXPECT_EQ(ask("member can-stop 9").end, outcome::failed);
}

TEST_F(member_commands_test, let_a_member_stop_that_could_not_return) {
  std::string own;
  parts.why_no_return = [&own] { return own; };
  cluster.members[0].profile = std::make_shared<member_profile>();
  EXPECT_EQ(ask("member can-stop").end, outcome::ok);
  own = "the file has expired";
  EXPECT_EQ(ask("member can-stop").end, outcome::unhealthy);
  EXPECT_TRUE(says("On node 1, the file has expired"));
  cluster.members[2].profile = std::make_shared<member_profile>(
    member_profile{.link_problem = "the loaded one has expired"});
  EXPECT_EQ(ask("member can-stop 2").end, outcome::unhealthy);
  EXPECT_EQ(ask("member can-stop 3").end, outcome::ok) << "a restart helps";
}

TEST_F(member_commands_test, explains_a_single_node_how_to_open_its_port) {
  cluster.members.clear();
  EXPECT_EQ(ask("member can-stop").end, outcome::unhealthy);
  EXPECT_TRUE(says("no other node"));
  EXPECT_EQ(ask("member add 2 localhost:1").end, outcome::failed);
  EXPECT_TRUE(says("c7") && says("1@HOST:PORT"));
  test::edit(parts.config)->cluster.members = "1@localhost:2";
  test::edit(parts.config)->cluster.id = "c7";
  EXPECT_EQ(ask("member add 2 localhost:1").end, outcome::ok);
}

TEST_F(member_commands_test, finalizes_once_and_waits_for_all_groups) {
  start("upgrade finalize --without 3");
  EXPECT_EQ(requests.at(0).kind, what::finalize);
  EXPECT_EQ(requests.at(0).node, 3u);
  host->answer(std::string{});
  test::give_list(cluster, newest_feature_level);
  cluster.groups[0].level = newest_feature_level;
  tick();
  EXPECT_FALSE(response);
  cluster.groups[1].level = newest_feature_level;
  tick();
  EXPECT_TRUE(says("member replace 3"));
  EXPECT_EQ(ask("upgrade finalise").end, outcome::ok);
  EXPECT_EQ(requests.size(), 1u);
}

TEST_F(member_commands_test, finalizes_a_cluster_that_has_a_list) {
  test::give_list(cluster, second_feature_level);
  start("upgrade finalize");
  EXPECT_EQ(requests.at(0).kind, what::finalize);
  host->answer(std::string{"node 3 still runs an older version"});
  tick();
  EXPECT_TRUE(says("older version"));
}

TEST_F(member_commands_test, fails_if_a_group_does_not_reach_the_level) {
  test::give_list(cluster, newest_feature_level);
  timing.deadline = {};
  EXPECT_EQ(ask("upgrade finalize").end, outcome::failed);
  EXPECT_TRUE(says("continues in the background"));
}

} // namespace
} // namespace jindou::actors::inspection
