#include "tests/unit/cluster/link/link_pair.hpp"

// Tests how a member list decides which nodes are linked.

namespace jindou::cluster::link {
namespace {

class member_links_test : public peer_transport_test {
protected:
  member_links_test() {
    for (node_id id : {1U, 2U, 3U})
      list.all.push_back({{id, "host", 5400},
                          static_cast<member_place>(id),
                          member_state::active,
                          "store of " + name_of(id)});
    commit(a);
  }

  /// Gives the next version of `list` to the Raft host of `x`.
  void commit(side& x) {
    ++list.version;
    x.self.list = std::make_shared<const member_list>(list);
  }

  void set_second(member_state state, const std::string& uuid) {
    list.find(2)->state = state;
    list.find(2)->data_uuid = uuid;
    commit(a);
  }

  void drop_second() {
    list.all.erase(list.all.begin() + 1);
    commit(a);
  }

  void expect_link() {
    dial();
    EXPECT_TRUE(a.up() && b.up()) << a.notices.back().why;
    disconnect();
  }

  static void make_sole_voter(side& x, std::uint64_t at) {
    auto& group = x.self.groups[1];
    group.voters = 1;
    group.role = handshake::role::voter;
    group.members_at = group.applied_members_at = at;
  }

  static std::vector<node_id> shown(const side& x) {
    std::vector<node_id> res;
    std::ranges::transform(x.it->status().links, std::back_inserter(res),
                           &peer::link_status::node);
    return res;
  }

  member_list list{0, "store of node 1", {}};
};

TEST_F(member_links_test, passes_the_list_on_before_the_link_is_up) {
  b.options.members = {2, 1};
  b.options.on_list = [this](auto& x) {
    EXPECT_TRUE(b.states.empty());
    b.learned.push_back(x);
  };
  b.start();
  dial();
  ASSERT_TRUE(b.up());
  ASSERT_EQ(b.learned.size(), 1u);
  EXPECT_EQ(*b.learned[0], list);
  EXPECT_TRUE(a.learned.empty());
  EXPECT_EQ(shown(b), (std::vector<node_id>{1, 3}));
  EXPECT_EQ(b.states.back().data_uuid, "store of node 1");
  EXPECT_EQ(b.states.back().level, newest_feature_level);
  pass(3);
  EXPECT_TRUE(b.it->list() && b.it->may_probe());
}

TEST_F(member_links_test, lets_the_newer_list_admit_a_node) {
  auto full = list;
  drop_second();
  expect_refusal("`member add 2 HOST:PORT`");
  EXPECT_TRUE(b.learned.empty());
  list.all = full.all;
  commit(b);
  expect_link();
  EXPECT_EQ(a.learned.size(), 1u);
}

TEST_F(member_links_test, rejects_the_list_of_another_cluster) {
  list.origin = "elsewhere";
  commit(b);
  expect_refusal("different clusters");
  EXPECT_TRUE(a.learned.empty() && b.learned.empty());
}

TEST_F(member_links_test, admits_only_the_listed_directory) {
  for (auto state :
       {member_state::active, member_state::joining, member_state::leaving}) {
    set_second(state, "store of node 2");
    expect_link();
    set_second(state, "wiped");
    expect_refusal("node 2 has lost its data");
    expect_both_to_say("run `member replace 2`");
  }
  set_second(member_state::lost, "store of node 2");
  expect_refusal("`member replace 2`");
}

TEST_F(member_links_test, compares_replica_ids_only_for_an_unknown_directory) {
  a.self.groups[1].yours = 77;
  expect_link();
  set_second(member_state::active, "");
  expect_refusal("node 2 has lost its data");
  a.self.groups[1].yours = 21;
  expect_link();
}

TEST_F(member_links_test, admits_only_a_fresh_node_as_an_awaited_member) {
  a.self.hands_out_copies = b.self.blank = true;
  set_second(member_state::awaited, "store of node 2");
  expect_refusal("`member replace` is replacing");
  set_second(member_state::awaited, "predecessor");
  make_sole_voter(b, 1);
  a.self.groups[1].applied_members_at = 9;
  expect_refusal("data of its own");
  EXPECT_EQ(b.notices.back().what, notice::kind::refused);
  b.self.groups[1].role = handshake::role::none;
  expect_refusal("data of its own");
  b.self.groups[1].role = handshake::role::learner;
  expect_link();
  b.self.groups[1] = {};
  expect_link();
}

TEST_F(member_links_test, tells_a_rebuilt_replica_from_an_earlier_copy) {
  expect_link();
  ++b.self.boot;
  a.self.groups[1] = {.yours = 21, .your_applied = 40};
  expect_refusal("an earlier copy");
  b.self.groups[1].replica = 99;
  expect_link();
  --b.self.boot;
  expect_refusal("an earlier copy");
  b.self.data_uuid = a.self.data_uuid;
  expect_refusal("copies of one directory");
}

TEST_F(member_links_test, ends_a_sole_voter_that_missed_a_membership) {
  commit(b);
  commit(a);
  make_sole_voter(a, 1);
  b.self.groups[1].applied_members_at = 8;
  expect_refusal("node 1 was rolled back");
  EXPECT_EQ(a.notices.back().what, notice::kind::rolled_back);
  EXPECT_TRUE(b.learned.empty());
}

TEST_F(member_links_test, ends_a_wiped_member_that_lists_only_itself) {
  commit(b);
  a.options.members = {1};
  a.self.list = nullptr;
  a.self.data_uuid = "new store";
  a.start();
  expect_refusal("node 1 has lost its data, and has started a new cluster");
  EXPECT_EQ(a.notices.back().what, notice::kind::rolled_back);
  // A node of another cluster has no say.
  a.self.cluster_id = "another";
  a.start();
  expect_refusal("cluster.id differs");
  EXPECT_EQ(a.notices.back().what, notice::kind::refused);
}

TEST_F(member_links_test, informs_a_removed_node_and_ignores_its_stale_view) {
  b.self.list = a.self.list;
  b.self.groups[1] = {.voters = 3, .members_at = 8, .applied_members_at = 8};
  drop_second();
  make_sole_voter(a, 20);
  expect_refusal("node 2 is no member");
  EXPECT_EQ(a.notices.back().what, notice::kind::refused);
  ASSERT_EQ(b.learned.size(), 1u);
  EXPECT_EQ(b.learned[0]->find(2), nullptr);
}

TEST_F(member_links_test, keeps_a_leaving_member_and_informs_a_dropped_one) {
  dial();
  list.find(2)->address.host = "moved";
  set_second(member_state::leaving, "store of node 2");
  pass(2);
  EXPECT_EQ(a.states.size(), 1u);
  a.send(lane::control, "last words");
  drop_second();
  pass(1);
  EXPECT_FALSE(a.up() || b.up());
  EXPECT_EQ(b.texts(), std::vector<std::string>{"last words"});
  EXPECT_EQ(*b.learned.back(), list);
  EXPECT_EQ(shown(a), std::vector<node_id>{3});
}

TEST_F(member_links_test, closes_the_link_to_a_replaced_directory) {
  dial();
  set_second(member_state::awaited, "store of node 2");
  pass(1);
  EXPECT_FALSE(a.up() || b.up());
  EXPECT_EQ(*b.learned.back(), list);
}

TEST_F(member_links_test, never_turns_a_probe_into_a_link) {
  auto probe = [this] {
    b.it->accepted(++on);
    a.it->dialled(on, 2);
    settle();
  };
  probe();
  EXPECT_TRUE(a.states.empty() && b.states.empty());
  EXPECT_EQ(a.notices.back().what, notice::kind::failed);
  EXPECT_EQ(b.notices.back().what, notice::kind::failed);
  list.all.erase(list.all.begin());
  commit(b);
  probe();
  expect_both_to_say("node 1 is no member");
  EXPECT_EQ(*a.learned.back(), list);
}

TEST_F(peer_transport_test, names_the_step_for_a_release_that_is_too_old) {
  b.self.level_max = oldest_served_level - 1;
  expect_refusal("node 2 runs a release before 0.11.0. Stop all members, and "
                 "then start all of them with the new release");
}

TEST_F(peer_transport_test, links_with_the_last_release_until_finalizing) {
  a.self.level_min = b.self.level_min = b.self.level_max = oldest_served_level;
  dial();
  ASSERT_TRUE(a.up());
  EXPECT_FALSE(a.states.back().is_upgraded());
  a.self.level_min = newest_feature_level;
  pass(1);
  EXPECT_FALSE(a.up());
  expect_refusal(
    "node 2 has 10, and node 1 needs 11. Upgrade jindou on node 2");
}

} // namespace
} // namespace jindou::cluster::link
