#include "messages/chat/users/erasure_rounds.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <vector>

namespace jindou {

namespace {

/// One job, and three nodes that scan 32 groups for it.
struct scanning_cluster {
  static constexpr group_id groups = 32;

  scanning_cluster() {
    apply(start_of_erasure("ann", 1'000));
  }

  void apply(const std::vector<command::any>& all) {
    for (const auto& x : all)
      if (const auto* put = std::get_if<command::control_put>(&x))
        stored[put->name] = put->value;
  }

  erasure_job job() const {
    std::vector<named_value> all;
    all.reserve(stored.size());
    for (const auto& [name, value] : stored)
      all.push_back({1, name, value});
    return erasure_jobs_in(all).at(0);
  }

  void refresh(node_id node) {
    nodes[node].set_jobs({std::make_shared<const erasure_job>(job())});
  }

  /// Deletes one message in each round up to `dirty_rounds[group]`.
  void scan(node_id node, group_id group) {
    const auto jobs = nodes[node].jobs_for(group);
    if (leaders[group] != node || jobs.empty())
      return;
    auto part = jobs.front()->part_of(group);
    const auto round = part.rounds + 1;
    for (group_id other = 1; other <= groups; ++other)
      EXPECT_GE(scanned[other] + 1, round) << "a round began too early";
    scanned[group] = std::max(scanned[group], round);
    if (round <= dirty_rounds[group]) {
      part.changed_in = round;
      ++part.counts.messages;
    }
    ++scans;
    nodes[node].finish(jobs.front()->name, group, part);
  }

  /// With `fails`, only the first command is applied.
  void save(node_id node, bool writes_all = false, bool fails = false) {
    const auto leads = [&](group_id x) { return leaders[x] == node; };
    for (auto& x : nodes[node].due_writes({node, leads, writes_all})) {
      x.commands.resize(fails ? 1 : x.commands.size());
      apply(x.commands);
      commands += x.commands.size();
      if (!fails)
        nodes[node].note_saved(x.job->name);
    }
  }

  void run_round() {
    for (node_id node = 0; node < nodes.size(); ++node) {
      refresh(node);
      for (group_id group = 1; group <= groups; ++group) {
        scan(node, group);
        save(node);
      }
    }
  }

  void run_random_step(std::mt19937& random) {
    const auto node = static_cast<node_id>(random() % nodes.size());
    const auto group = static_cast<group_id>(1 + (random() % groups));
    const auto what = random() % 100;
    if (what == 0)
      nodes[node] = erasure_rounds{groups};
    else if (what < 5)
      leaders[group] = node;
    else if (what < 15)
      refresh(node);
    else if (what < 30)
      save(node, random() % 4 == 0, random() % 4 == 0);
    else
      scan(node, group);
  }

  std::map<std::string, std::string> stored;
  std::vector<erasure_rounds> nodes{3, erasure_rounds{groups}};
  std::array<node_id, groups + 1> leaders{};
  std::array<std::uint32_t, groups + 1> dirty_rounds{};
  std::array<std::uint32_t, groups + 1> scanned{};
  std::size_t scans = 0;
  std::size_t commands = 0;
};

void expect_complete_rounds(unsigned seed) {
  std::mt19937 random{seed};
  scanning_cluster x;
  const auto dirty = seed % 3;
  x.dirty_rounds[1 + (random() % x.groups)] = dirty;
  for (int i = 0; i < 5'000 && x.job().round(x.groups) != 0; ++i)
    for (int n = 0; n < 20; ++n)
      x.run_random_step(random);
  const auto job = x.job();
  EXPECT_EQ(job.round(x.groups), 0U);
  EXPECT_EQ(job.counts().messages, dirty);
  for (group_id group = 1; group <= x.groups; ++group) {
    EXPECT_GE(x.scanned[group], std::max(erasure_rounds_min, dirty + 1));
    EXPECT_LE(job.part_of(group).rounds, x.scanned[group]);
  }
}

} // namespace

TEST(erasure_rounds_test, stores_one_value_for_all_groups_without_the_user) {
  scanning_cluster x;
  x.dirty_rounds[1] = 1;
  x.run_round();
  EXPECT_EQ(x.job().round(x.groups), 2U);
  x.run_round();
  EXPECT_EQ(x.job().round(x.groups), 0U);
  EXPECT_EQ(x.scans, 2U * x.groups);
  EXPECT_EQ(x.commands, 3U);
  EXPECT_EQ(x.stored.size(), 3U);
}

TEST(erasure_rounds_test, stores_a_change_at_once_and_the_rest_on_request) {
  scanning_cluster x;
  x.dirty_rounds[2] = 1;
  x.refresh(0);
  x.scan(0, 2);
  x.save(0);
  EXPECT_EQ(x.job().counts().messages, 1U);
  for (const auto group : {group_id{3}, group_id{4}}) {
    x.scan(0, group);
    x.save(0);
    EXPECT_EQ(x.job().part_of(group).rounds, 0U);
    x.save(0, true);
    EXPECT_EQ(x.job().part_of(group).rounds, 1U);
  }
  EXPECT_EQ(x.job().part_of(3).rounds, 1U);
}

TEST(erasure_rounds_test, ends_only_after_all_rounds_despite_failures) {
  for (unsigned seed = 1; seed <= 24; ++seed) {
    SCOPED_TRACE(seed);
    expect_complete_rounds(seed);
  }
}

} // namespace jindou
