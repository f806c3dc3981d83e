#include "cluster/member/peer_codec.hpp"
#include "messages/basics/little_endian.hpp"
#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace jindou::cluster {

namespace {

class member_test : public ::testing::Test {
protected:
  void SetUp() override {
    world.form_cluster();
  }

  void isolate(node_id id, bool isolated = true) {
    world.link(id, id % 3 + 1, !isolated);
    world.link(id, (id + 1) % 3 + 1, !isolated);
  }

  /// Sends `x` as a message of group 0. Returns true if node `to` rejects it.
  bool refuses(node_id from, node_id to, const raft::message& x) {
    byte_vector bytes;
    encode(0, x, bytes);
    auto before = world[to].host->snapshot().total.records_refused;
    world.inject(from, to, {2, peer::lane::append, shared_bytes{bytes}});
    return world[to].host->snapshot().total.records_refused > before;
  }

  test::member_world world;
};

} // namespace

// -- proposals ----------------------------------------------------------------

TEST_F(member_test, applies_proposals_of_any_node_without_a_tick) {
  for (node_id id : {1U, 2U, 3U}) {
    auto done = world.propose(id, 0, {"a", std::to_string(id)});
    world.settle();
    EXPECT_EQ(*done, errc::none);
  }
  for (node_id id : {1U, 2U, 3U})
    EXPECT_EQ(world.history(id, 0), "a1a2a3");
  EXPECT_EQ(world[2].host->snapshot().total.commits, 1U);
}

TEST_F(member_test, does_not_acknowledge_a_commit_notification) {
  auto before = world[2].batches;
  world.propose(1, 0, {"a"});
  world.settle();
  EXPECT_EQ(world[2].batches, before + 1);
}

TEST_F(member_test, sends_only_heartbeats_and_writes_nothing_while_idle) {
  auto before = std::pair{world[1].batches + 20, world[1].flushes};
  world.run(1'000);
  EXPECT_EQ(std::pair(world[1].batches, world[1].flushes), before);
}

TEST_F(member_test, applies_once_whenever_the_leader_fails) {
  for (unsigned turns = 0; turns < 12; ++turns) {
    test::member_world other;
    other.form_cluster();
    auto first = other.propose(3, 0, {"a", "b"});
    for (unsigned i = 0; i < turns; ++i)
      other.turn(3 - i % 3);
    other.kill(1);
    auto second = other.propose(3, 0, {"c"});
    other.run(1'700);
    EXPECT_EQ(*first, errc::none) << turns;
    EXPECT_EQ(*second, errc::none) << turns;
    EXPECT_EQ(other.history(2, 0), "abc") << turns;
  }
}

TEST_F(member_test, elects_in_all_groups_at_once_without_a_split_vote) {
  test::member_world large{33};
  large.form_cluster();
  auto before = large[3].host->snapshot();
  auto flushes = large[3].flushes;
  large.kill(1);
  large.run(1'700);
  EXPECT_EQ(large.leaders().find('-'), std::string::npos);
  for (const auto& x : large[3].host->snapshot().groups)
    EXPECT_EQ(x.term, before.groups[x.id].term + (x.id % 3 == 0 ? 1 : 0));
  EXPECT_LE(large[3].flushes, flushes + 4);
  EXPECT_EQ(large[3].host->snapshot().total.leader_changes,
            before.total.leader_changes + 11);
}

TEST_F(member_test, stops_serving_in_a_minority_and_recovers) {
  isolate(1);
  auto late = world.propose(1, 0, {"lost"});
  auto read = world.await(1, {}, false);
  world.run(750);
  EXPECT_FALSE(world[1].cache_validity->has_read_lease(0));
  world.run(4'200);
  EXPECT_FALSE(*late);
  EXPECT_TRUE(world[1].cache_validity->serves());
  world.run(1'000);
  EXPECT_EQ(*late, errc::unknown);
  EXPECT_EQ(*read, errc::unavailable);
  EXPECT_FALSE(world[1].cache_validity->serves());
  EXPECT_EQ(world[1].host->snapshot().not_ready, "no leader in 3 of 3 groups");
  EXPECT_EQ(world[2].host->snapshot().not_ready, "");
  EXPECT_EQ(world[2].host->snapshot().missing, "node 1 is not linked");
  auto refused = world.propose(1, 0, {"never"});
  isolate(1, false);
  world.run(500);
  EXPECT_EQ(*refused, errc::unavailable);
  EXPECT_TRUE(world[1].cache_validity->serves());
  world.propose(1, 0, {"next"});
  world.settle();
  EXPECT_EQ(world.history(1, 0), "next");
}

TEST_F(member_test, retries_a_batch_unchanged_after_a_log_truncation) {
  isolate(1);
  world[1].disk_refuses = true;
  world.propose(1, 0, {"a", "b", "c"});
  world.run(2'000);
  isolate(1, false);
  world.run(300);
  world[1].disk_refuses = false;
  world.run(1'000);
  world.kill(1);
  world.start(1);
  world.run(500);
  EXPECT_EQ(world.history(1, 0), "abc");
}

TEST_F(member_test, gives_higher_ids_than_a_leader_whose_clock_was_ahead) {
  for (const node_id id : {1U, 2U, 3U})
    world[id].clock_lead = 3'500'000;
  world.run(200);
  auto id_in = [this](group_id group) {
    world.propose(3, group, {std::string(8, '\0')});
    world.run(2'000);
    auto rec = world[3].carried_out[group].back();
    return load_le<message_id>(record::body_of(rec.span()).data());
  };
  id_in(0);
  world[2].clock_lead = world[3].clock_lead = 0;
  world.kill(1);
  auto ahead = id_in(0);
  // Message ids in group 1 must also stay above the id from the fast clock. The
  // timestamps of its log entries still follow the correct clock.
  auto passed_on = id_in(1);
  EXPECT_GT(passed_on, ahead);
  EXPECT_LT(world[3].host->core_of(1)->shared().log_time() + 3'000'000,
            world[3].host->core_of(0)->shared().log_time());
  world.start(1);
  world.transfer(3, 1, 3);
  world.run(200);
  EXPECT_GT(id_in(1), passed_on);
}

TEST_F(member_test, keeps_ids_of_all_groups_in_order_around_a_clock_jump) {
  message_id last = 0;
  const auto expect_order = [&] {
    for (const group_id group : {0U, 1U, 2U, 1U, 0U, 2U}) {
      world.propose(3, group, {std::string(8, '\0')});
      world.run(50);
      const auto rec = world[3].carried_out[group].back();
      const auto id = load_le<message_id>(record::body_of(rec.span()).data());
      EXPECT_GT(id, std::exchange(last, id));
    }
  };
  // First one clock jumps, and then all of them.
  for (const node_id wrong : {1U, 3U}) {
    for (const std::uint64_t lead : {3'000'000U, 0U}) {
      for (node_id id = 1; id <= wrong; ++id)
        world[id].clock_lead = lead;
      expect_order();
      // A single wrong clock has reached no entry.
      EXPECT_EQ(world[1].host->core_of(0)->shared().log_time()
                  > 1'800'002'000'000,
                wrong == 3);
    }
  }
}

TEST_F(member_test, reports_a_clock_that_is_seconds_ahead) {
  world[2].clock_lead = 3'000;
  world.run(200);
  for (const node_id id : {1U, 2U}) {
    const auto status = world[id].host->snapshot();
    EXPECT_EQ(status.members[0].clock_offset_ms, 0);
    EXPECT_EQ(status.members[1].clock_offset_ms, 3'000);
    EXPECT_TRUE(status.clocks_agree);
  }
}

TEST_F(member_test, writes_the_duplicate_window_once_and_first) {
  host_limits limits;
  limits.window = {7, 9};
  test::member_world other{3, limits};
  other.form_cluster();
  other.propose(1, 1, {"a"});
  other.settle();
  ASSERT_EQ(other[2].carried_out[1].size(), 2U);
  EXPECT_EQ(window_in(other[2].carried_out[1][0].span()), limits.window);
}

TEST_F(member_test, fails_all_pending_requests_when_abandoned) {
  isolate(1);
  auto proposed = world.propose(1, 1, {"a"});
  world.settle();
  auto read = world.await(1, {1}, false);
  EXPECT_FALSE(world[1].host->idle());
  world[1].host->abandon();
  world.settle();
  EXPECT_EQ(*proposed, errc::unknown);
  EXPECT_EQ(*read, errc::stopping);
  EXPECT_TRUE(world[1].host->idle());
}

// -- flow control -------------------------------------------------------------

TEST_F(member_test, keeps_credit_until_the_entries_are_durable) {
  world[3].disk_hangs = true;
  auto done = world.propose(1, 0, {"a"});
  world.settle();
  EXPECT_EQ(*done, errc::none);
  EXPECT_GT(world.credit.use_count(), 1);
  world[3].disk_hangs = false;
  world.settle();
  EXPECT_EQ(world.credit.use_count(), 1);
}

TEST_F(member_test, keeps_credit_while_its_applier_is_far_behind) {
  host_limits limits;
  limits.unapplied_entries_max = 6;
  test::member_world other{3, limits};
  other.form_cluster();
  other[3].applier_hangs = true;
  other.propose(1, 0, {"a", "b", "c", "d"});
  auto beyond = other.propose(1, 0, {"e", "f", "g"});
  other.settle();
  EXPECT_EQ(*beyond, errc::busy);
  EXPECT_GT(other.credit.use_count(), 1);
  other[3].applier_hangs = false;
  other.settle();
  EXPECT_EQ(other.credit.use_count(), 1);
}

TEST_F(member_test, sends_nothing_into_a_closed_lane) {
  world.lanes(1, 3, false);
  world.propose(1, 0, {"a"});
  world.propose(1, 2, {"b"});
  world.run(300);
  EXPECT_EQ(world.history(3, 0) + world.history(3, 2), "");
  world.lanes(1, 3, true);
  world.settle();
  EXPECT_EQ(world.history(3, 0) + world.history(3, 2), "ab");
}

TEST_F(member_test, rejects_proposals_if_no_majority_has_disk_space) {
  world[1].host->disk_space(disk_state::low);
  world[2].host->disk_space(disk_state::low);
  world.run(500);
  auto refused = world.propose(3, 2, {"a"});
  auto read = world.await(1, {}, false);
  world.settle();
  EXPECT_EQ(*refused, errc::disk_full);
  EXPECT_EQ(*read, errc::none);
}

TEST_F(member_test, commits_a_removal_if_no_majority_has_disk_space) {
  constexpr auto removal = command::messages_remove::declared.code;
  world[1].host->disk_space(disk_state::low);
  world.run(500);
  auto spared = world.propose(1, 2, {"a"}, removal);
  world.settle();
  EXPECT_EQ(*spared, errc::disk_full) << "the other nodes can do it";
  for (const node_id node : {2, 3})
    world[node].host->disk_space(disk_state::low);
  world.run(500);
  for (const node_id node : {1, 2, 3}) {
    auto done = world.propose(node, 2, {"b"}, removal);
    world.run(500);
    EXPECT_EQ(*done, errc::none) << node;
    EXPECT_TRUE(world[1].host->snapshot().members.at(node - 1).disk_full);
  }
}

// -- read barriers ------------------------------------------------------------

TEST_F(member_test, holds_a_barrier_until_what_was_committed_is_applied) {
  world.lanes(1, 3, false);
  world.propose(1, 0, {"a"});
  world.settle();
  auto all = world.await(3, {}, false);
  auto others = world.await(3, {1, 2}, false);
  world.settle();
  EXPECT_FALSE(*all);
  EXPECT_EQ(*others, errc::none);
  world.lanes(1, 3, true);
  world.settle();
  EXPECT_EQ(*all, errc::none);
}

TEST_F(member_test, holds_a_barrier_over_an_election) {
  world.kill(1);
  world.run(1'000);
  auto read = world.await(3, {}, false);
  world.run(100);
  EXPECT_FALSE(*read);
  world.run(600);
  EXPECT_EQ(*read, errc::none);
}

TEST_F(member_test, change_is_visible_as_soon_as_all_have_applied_it) {
  world[3].applier_hangs = true;
  world.propose(2, 0, {"ban"});
  world.settle();
  auto done = world.await(2, {0}, true);
  world.settle();
  EXPECT_FALSE(*done);
  world[3].applier_hangs = false;
  world.settle();
  EXPECT_EQ(*done, errc::none);
}

TEST_F(member_test, waits_for_a_silent_node_until_its_lease_expires) {
  isolate(3);
  world.propose(2, 0, {"ban"});
  world.settle();
  auto first = world.await(2, {0}, true);
  while (world[3].cache_validity->has_read_lease(0))
    world.run(50);
  EXPECT_FALSE(*first);
  world.run(600);
  EXPECT_EQ(*first, errc::none);
  world.propose(2, 0, {"ban"});
  world.settle();
  auto second = world.await(2, {0}, true);
  world.settle();
  EXPECT_EQ(*second, errc::none);
}

TEST_F(member_test, change_becomes_visible_although_one_link_is_down) {
  world.link(1, 2, false);
  world.propose(1, 2, {"ban"});
  world.settle();
  auto done = world.await(1, {2}, true);
  world.run(200);
  EXPECT_EQ(*done, errc::none);
}

// -- corruption and invalid input ---------------------------------------------

TEST_F(member_test, quarantines_a_replica_whose_digest_differs) {
  world[1].digest = 2;
  world.propose(2, 0, {"a"});
  world.run(300);
  EXPECT_EQ(world[1].host->snapshot().groups[0].role, "aside");
  EXPECT_EQ(world[1].alarms.back().kind, host_alarm::what::digest_odd);
  EXPECT_FALSE(world[1].cache_validity->serves());
  EXPECT_FALSE(world[1].cache_validity->has_read_lease(0));
  EXPECT_EQ(world[2].host->aside_groups(), 0U);
  EXPECT_EQ(world[2].alarms.size(), 1U);
  EXPECT_EQ(world.leaders(), "223");
}

TEST_F(member_test, rejects_messages_that_would_break_an_invariant) {
  auto v = world[2].host->core_of(0)->inspect();
  raft::message x{.term = v.term, .index = v.last, .log_term = v.term};
  EXPECT_TRUE(refuses(2, 1, x)) << "a second leader";
  auto entry = [](raft::log_index index, raft::term_t term) {
    return raft::entry{.bytes = test::stamped(0, index, term)};
  };
  x.log_term = 1;
  x.entries = {entry(v.last + 1, 1)};
  EXPECT_TRUE(refuses(1, 2, x)) << "terms decrease";
  x.term = v.term + 1;
  x.entries = {entry(v.last + 1, v.term), entry(v.last + 2, v.term)};
  EXPECT_FALSE(refuses(1, 2, x));
  x.entries = {entry(v.last + 1, x.term)};
  EXPECT_TRUE(refuses(1, 2, x)) << "a leader overwrites its own entry";
  world.settle();
  EXPECT_EQ(world[2].alarms.size(), 1U);
}

TEST_F(member_test, ignores_a_node_that_has_lost_its_disk) {
  world.kill(3);
  auto empty = test::first_mark(0, 999);
  empty.first_members = {};
  world[3].disks[0] = test::model_disk{empty};
  world.start(3);
  world.kill(2);
  auto late = world.propose(1, 0, {"a"});
  world.run(5'100);
  EXPECT_EQ(*late, errc::unknown);
  EXPECT_FALSE(world[1].cache_validity->has_read_lease(0));
}

} // namespace jindou::cluster
