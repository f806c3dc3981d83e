#include "tests/unit/cluster/link/link_pair.hpp"

#include <random>

namespace jindou::cluster::link {
namespace {

TEST_F(peer_transport_test, reports_a_new_link_with_all_lanes_open) {
  dial();
  ASSERT_EQ(a.states.size(), 1u);
  EXPECT_EQ(a.states[0].node, 2u);
  EXPECT_EQ(a.states[0].boot, 5u);
  EXPECT_EQ(a.states[0].replicas, (std::vector<std::uint64_t>{20, 21}));
  EXPECT_EQ(a.states[0].open, (std::array{true, true, true, true}));
  EXPECT_TRUE(b.up());
}

TEST_F(peer_transport_test, sends_one_frame_per_flush_and_one_batch_per_lane) {
  dial();
  b.send(lane::append, "1");
  b.send(lane::control, "");
  b.send(lane::append, "2");
  b.it->flush();
  EXPECT_EQ(b.out[on].size(), 1u);
  settle();
  EXPECT_EQ(a.kept.size(), 2u);
  EXPECT_EQ(a.texts(), (std::vector<std::string>{"1", "2", ""}));
}

TEST_F(peer_transport_test, grants_credit_after_processing_not_on_arrival) {
  dial();
  fill(lane::append, 6);
  pass(3);
  EXPECT_EQ(a.kept.size(), 4u);
  EXPECT_FALSE(b.open(lane::append));
  EXPECT_TRUE(b.open(lane::request));
  EXPECT_EQ(b.it->status().links[0].queued[1], 200u);
  EXPECT_EQ(a.wakes, 0);
  a.kept.clear();
  EXPECT_GT(a.wakes, 0);
  settle();
  EXPECT_EQ(a.kept.size(), 2u);
  EXPECT_TRUE(b.open(lane::append));
}

TEST_F(peer_transport_test, counts_what_an_earlier_link_has_left) {
  dial();
  fill(lane::append, 3);
  disconnect();
  dial();
  fill(lane::append, 3);
  EXPECT_EQ(a.kept.size(), 4u);
}

TEST_F(peer_transport_test, drops_what_was_meant_for_an_earlier_link) {
  dial();
  fill(lane::bulk, 3);
  auto epoch = b.states.back().epoch;
  disconnect();
  a.kept.clear();
  dial();
  b.it->send({{1, epoch, peer::service::raft, {{}}}});
  pass(3);
  EXPECT_TRUE(a.kept.empty());
}

TEST_F(peer_transport_test, forgets_half_a_record_with_its_link) {
  dial();
  b.send(lane::append, std::string(300, 'x'));
  b.it->flush();
  a.it->received(on, share(b.out[on].front()));
  disconnect();
  dial();
  b.send(lane::append, "whole");
  settle();
  EXPECT_EQ(a.texts(), std::vector<std::string>{"whole"});
}

TEST_F(peer_transport_test,
       carries_records_of_any_size_in_order_within_the_window) {
  dial();
  std::mt19937 random{22};
  std::vector<std::string> sent, got;
  for (int i = 0; i < 2'000 || got.size() < sent.size(); ++i) {
    if (i < 2'000 && b.open(lane::append))
      b.send(lane::append, sent.emplace_back(random() % 1'001 >> random() % 8,
                                             static_cast<char>(i)));
    carry(b, a);
    ASSERT_LT(a.it->status().links[0].held[1], 400u + 1'008u);
    ASSERT_LT(i, 3'000) << "credit does not return without ticks";
    if (random() % 4 != 0)
      continue;
    std::ranges::move(a.texts(), std::back_inserter(got));
    a.kept.clear();
    carry(a, b);
  }
  EXPECT_GT(sent.size(), 1'000u);
  EXPECT_TRUE(sent == got);
}

TEST_F(peer_transport_test, closes_a_lane_that_the_peer_does_not_process) {
  dial();
  b.send(lane::request, "x");
  pass(8);
  EXPECT_TRUE(b.open(lane::request));
  pass(1);
  EXPECT_FALSE(b.open(lane::request));
  EXPECT_TRUE(b.open(lane::control) && b.open(lane::append));
  EXPECT_TRUE(b.it->status().links[0].stalled);
  a.kept.clear();
  pass(2);
  EXPECT_TRUE(b.open(lane::request));
}

TEST_F(peer_transport_test, keeps_an_idle_link_and_ends_a_silent_one) {
  dial();
  pass(100);
  EXPECT_EQ(a.states.size(), 1u);
  a.it->accepted(99);
  for (int i = 0; i < 13; ++i)
    a.it->tick();
  EXPECT_FALSE(a.up());
  EXPECT_EQ(a.ended, (std::vector<connection>{on, 99}));
  EXPECT_EQ(a.it->status().links[0].why, "it has fallen silent");
}

TEST_F(peer_transport_test, gives_credit_for_a_service_that_it_does_not_know) {
  dial();
  b.send(lane::bulk, std::string(500, 'x'), static_cast<peer::service>(200));
  settle();
  EXPECT_TRUE(a.kept.empty());
  EXPECT_TRUE(b.open(lane::bulk));
}

TEST_F(peer_transport_test, ends_the_link_rather_than_queue_without_end) {
  dial();
  fill(lane::append, 24);
  EXPECT_TRUE(b.up());
  fill(lane::append, 1);
  EXPECT_FALSE(a.up() || b.up());
  dial();
  fill(lane::control, 50);
  EXPECT_FALSE(a.up());
}

TEST_F(peer_transport_test, closes_the_link_on_a_protocol_violation) {
  auto of = [](std::size_t size) {
    return piece{{}, {0, lane::bulk, share(std::string(size, 'x'))}};
  };
  dial();
  forge({of(100), of(1)});
  EXPECT_EQ(a.notices.back().why, "it sends without credit");
  dial();
  forge({of(1'001)});
  EXPECT_EQ(a.notices.back().why, "it sends a record that is too long");
  dial();
  auto bytes = encode_records({}, {}, 100).front();
  bytes[5] = 1;
  a.it->received(on, share(bytes));
  EXPECT_EQ(a.notices.back().why, "a frame is damaged");
  a.it->accepted(++on);
  forge({of(1)});
  EXPECT_EQ(a.notices.back().why, "a frame is out of turn");
}

TEST_F(peer_transport_test, lets_the_same_process_replace_a_half_open_link) {
  dial();
  b.it->closed(on, "disconnected");
  dial();
  ASSERT_EQ(a.states.size(), 3u);
  EXPECT_FALSE(a.states[1].up);
  EXPECT_GT(a.states[2].epoch, a.states[0].epoch);
}

TEST_F(peer_transport_test,
       rejects_other_settings_with_the_same_reason_on_both_sides) {
  expect_refusal("node 2 looks for node 3 where node 1 listens", 3);
  b.self.groups.emplace_back();
  expect_refusal("node 1 has 1, node 2 has 2");
  b.options.members = {2, 1, 3};
  b.start();
  expect_refusal("node 1 has (1, 2, 3), node 2 has (2, 1, 3)");
  b.self.cluster_id = "west";
  expect_refusal(R"(node 1 has "east", node 2 has "west")");
  b.self.level_min = b.self.level_max = newest_feature_level + 1;
  expect_refusal("the protocol differs");
  EXPECT_EQ(a.it->status().refused, 5u);
}

TEST_F(peer_transport_test, refuses_its_own_id_and_one_that_is_not_listed) {
  side same{1}, stranger{9};
  caller = &same;
  expect_refusal("both have node.id 1", 2);
  caller = &stranger;
  expect_refusal("node 9 is no member");
}

TEST_F(peer_transport_test, keeps_a_link_when_another_process_claims_its_id) {
  dial();
  side twin{2};
  caller = &twin;
  twin.self.process = 1;
  expect_refusal("a copy of its directory");
  // With a higher boot number, it could be node 2 after a restart. It is
  // rejected when the old link has proved to be alive.
  twin.self.boot = 6;
  twin.self.data_uuid = "another";
  dial();
  for (int i = 0; i < 6; ++i) {
    EXPECT_NE(a.ended.back(), on);
    a.it->received(1, share(encode_records({}, {}, 100).front()));
    a.it->tick();
  }
  settle();
  expect_both_to_say("two nodes have this id");
  EXPECT_EQ(a.states.size(), 1u);
  EXPECT_EQ(a.it->status().links[0].why, "");
}

TEST_F(peer_transport_test,
       links_a_restarted_node_once_its_old_link_is_silent) {
  dial();
  ++b.self.boot;
  b.start();
  dial();
  pass(3);
  EXPECT_EQ(a.states.back().boot, 5u);
  pass(1);
  EXPECT_TRUE(a.up());
  EXPECT_EQ(a.states.back().boot, 6u);
  for (const auto* x : {&a, &b})
    EXPECT_EQ(
      std::ranges::count(x->notices, notice::kind::refused, &notice::what), 0);
}

TEST_F(peer_transport_test, reports_a_broken_handshake_as_no_rejection) {
  b.it->dialled(1, 1);
  b.it->closed(1, "it has closed the connection");
  b.it->dialled(2, 1);
  for (int i = 0; i < 13; ++i)
    b.it->tick();
  b.it->dialled(3, 1);
  b.it->rejected(3, "its certificate is refused");
  ASSERT_EQ(b.notices.size(), 3u);
  EXPECT_EQ(b.notices[0].what, notice::kind::failed);
  EXPECT_EQ(b.notices[1].what, notice::kind::failed);
  EXPECT_EQ(b.notices[2].what, notice::kind::refused);
}

TEST_F(peer_transport_test,
       refuses_an_earlier_copy_however_often_it_is_started) {
  dial();
  disconnect();
  b.self.process = 1;
  expect_refusal("an earlier copy");
  b.self.boot = 6;
  a.self.groups[1].your_applied = 40;
  b.self.groups[1].last = 39;
  expect_refusal("an earlier copy");
  b.self.groups[1].last = 40;
  dial();
  EXPECT_TRUE(a.up());
}

TEST_F(peer_transport_test,
       accepts_a_new_directory_of_a_learner_but_not_of_a_voter) {
  dial();
  disconnect();
  b.self.data_uuid = "new";
  b.self.boot = 1;
  dial();
  EXPECT_TRUE(a.up());
  disconnect();
  a.self.groups[1].yours = 77;
  expect_refusal("node 2 has lost its data");
  expect_both_to_say("`upgrade finalize --without 2` and `member replace 2`");
}

TEST_F(peer_transport_test, rejects_a_learner_that_cannot_follow_the_log) {
  a.self.hands_out_copies = b.self.blank = true;
  expect_refusal("give node 2 a copy first");
  b.self.founder_uuid = "gone";
  expect_refusal("node 2 has followed another directory");
}

TEST_F(peer_transport_test,
       stops_a_rolled_back_bootstrap_node_only_for_its_own_cluster) {
  a.self.groups[0].voters = 1;
  b.self.groups[0].voters = 3;
  expect_refusal("node 1 was rolled back");
  EXPECT_EQ(a.notices.back().what, notice::kind::rolled_back);
  EXPECT_EQ(b.notices.back().what, notice::kind::refused);
  b.self.cluster_id = "west";
  expect_refusal("cluster.id");
  EXPECT_EQ(a.notices.back().what, notice::kind::refused);
}

} // namespace
} // namespace jindou::cluster::link
