#include "tests/simulation/nodes/cluster_world.hpp"

#include "tests/simulation/nodes/administrator.hpp"
#include "tests/simulation/nodes/age_checker.hpp"
#include "tests/simulation/nodes/clients.hpp"
#include "tests/simulation/nodes/nemesis.hpp"
#include "tests/simulation/report.hpp"
#include "tests/support/appliers.hpp"

#include <algorithm>
#include <deque>
#include <functional>
#include <string>
#include <utility>

namespace jindou::sim::nodes {

namespace {

plan with_appliers(plan x, std::uint64_t seed) {
  x.host.appliers = test::appliers_for(seed);
  return x;
}

class cluster_world {
public:
  /// `test` is the gtest filter that a failure prints in its replay command.
  cluster_world(std::uint64_t seed, plan with, const char* test, bool verbose)
      : env_{{seed, with_appliers(std::move(with), seed), verbose}},
        where_([=, this] { return describe(seed, test); }) {
    for (group_id g = 0; g < plan_.groups; ++g) {
      env_.logs.emplace_back(time_, g);
      env_.ledgers.emplace_back(time_, g);
    }
    for (node_id id = 1; id <= plan_.nodes + plan_.spares; ++id)
      machines_.emplace_back(env_, id);
    administrator_.begin();
    env_.delicate
      = [this](node_id node, group_id group) { provoke(node, group); };
  }

  life_summary live() {
    if (plan_.gentle)
      roll();
    else
      suffer();
    expect_recovery();
    expect_history();
    if (plan_.idle != 0)
      expect_quiet();
    if (plan_.end == ending::store_ruined && members() > 2)
      ruin_a_store();
    return {time_.steps(), elections(),   clients_.acknowledged,
            time_.now(),   time_.trace(), time_.seen};
  }

  millis fail_over() {
    expect_service();
    settle(1500);
    time_.pass(time_.chance.between(0, 200));
    auto& victim = nemesis_.anybody();
    victim.broken = true;
    victim.kill(never, time_.chance.percent(50));
    auto since = time_.now();
    clients_.active = false;
    clients_.strict = true;
    ask_all(&clients::send);
    await(10'000, "L2: SENDs go on within 10 s",
          [this] { return !clients_.sending(); });
    return time_.now() - since;
  }

  void live_with_wrong_clocks() {
    // A node that restarts may need the time of an earlier message.
    expect_recovery();
    env_.applied = [this](byte_span rec) { ages_.applied(rec); };
    clients_.active = true;
    clients_.strict = false;
    const auto first = time_.chance.between(0, plan_.nodes - 1);
    for (const auto end = time_.now() + plan_.duration; time_.now() < end;) {
      // The same minority always has the wrong clocks.
      const auto at = first + time_.chance.between(1, plan_.nodes / 2);
      set_clock(machines_[at % plan_.nodes]);
      if (time_.chance.percent(50))
        nemesis_.strike();
      for (auto n = time_.chance.between(1, 30); n > 0; --n) {
        time_.pass(50);
        for (const auto& x : machines_)
          if (x.up())
            ages_.retain(x.host().snapshot());
      }
    }
    time_.pass(nemesis_.relent() - time_.now());
    expect_recovery();
    await(5000, "L7: retention by age continues", [this] {
      return everywhere(
        [](machine& x, group_id) { return x.host().snapshot().clocks_agree; });
    });
  }

  void live_with_a_failing_link() {
    expect_recovery();
    settle(1500);
    const auto one = nemesis_.anybody().id();
    const node_id other = (one % plan_.nodes) + 1;
    clients_.active = true;
    for (int round = 0; round < 4; ++round) {
      const auto until = time_.now() + time_.chance.one_of({3000, 7000, 7000});
      time_.note(one, "loses its link to # until #", {other, until});
      env_.net.block(one, other, until);
      env_.net.block(other, one, until);
      time_.pass(until - time_.now());
      // The link can break again before, while or after the leaders return.
      time_.pass(time_.chance.between(100, time_.chance.one_of({3000, 9000})));
    }
    expect_recovery();
  }

  void live_with_a_slow_member(std::uint64_t way) {
    expect_recovery();
    settle(1500);
    auto& slow = nemesis_.anybody();
    slow.broken = clients_.active = true;
    nemesis_.slow_down(slow, way);
    const auto before = elections();
    // The member can get leaderships back during a pause of the load.
    for (const auto active : {true, false, true}) {
      clients_.active = active;
      expect_service_beside_a_slow_member(active ? 10'000 : 8000);
    }
    require(elections() - before <= 14ULL * plan_.groups,
            "L4: a slow member moves few leaderships");
    nemesis_.speed_up(slow);
    clients_.active = clients_.strict = slow.broken = false;
    time_.pass(3000);
    expect_recovery();
    expect_history();
  }

  void live_overloaded() {
    expect_recovery();
    settle(1500);
    const auto before = elections();
    const auto latency = time_.chance.one_of({0, 40, 100});
    for (auto& x : machines_) {
      env_.net.slow_down(x.id(), {.latency = latency}, {});
      x.threads().slow_write = 150;
    }
    clients_.active = true;
    for (const auto end = time_.now() + 20'000; time_.now() < end;) {
      auto& x = nemesis_.anybody();
      if (x.frozen_until < time_.now())
        x.frozen_until = time_.now() + time_.chance.between(50, 400);
      time_.pass(time_.chance.between(1, 400));
    }
    require(elections() == before, "L4: the leaders stay if all are slow");
  }

private:
  // -- failures ---------------------------------------------------------------

  /// Runs a rolling restart, mixed with leadership transfers. Each step waits
  /// until all nodes are ready again. Clients must get no error.
  void roll() {
    clients_.active = false;
    expect_service();
    clients_.active = clients_.strict = true;
    while (time_.now() < plan_.duration) {
      nemesis_.strike();
      time_.pass(time_.chance.between(300, 1000));
      expect_service();
    }
  }

  void suffer() {
    // The failures last longer if the administrator has not finished.
    while (time_.now() < plan_.duration * (administrator_.done() ? 1 : 2)) {
      time_.pass(time_.chance.between(1, plan_.trouble_gap));
      exploit(nemesis_.strike());
    }
    time_.pass(time_.chance.between(1, plan_.trouble_gap));
    auto calm = nemesis_.relent();
    if (stays_ill())
      leave_ill();
    time_.pass(calm - std::min(calm, time_.now()));
  }

  /// Corrects the clock, or sets it 50 minutes or 400 days ahead or behind.
  void set_clock(machine& x) {
    const auto minutes = time_.chance.one_of({0, 50, 576'000});
    const auto ahead = time_.chance.percent(60);
    time_.note(x.id(), "has a clock error of # minutes, ahead #",
               {minutes, ahead ? 1U : 0U});
    x.wall_offset = ahead ? age_checker::start_ms + (minutes * 60'000)
                          : age_checker::start_ms - (minutes * 60'000);
  }

  bool stays_ill() const {
    return plan_.end == ending::link_cut || plan_.end == ending::minority_ill;
  }

  void leave_ill() {
    // The bootstrap and the member changes need all nodes.
    expect_voters();
    if (plan_.end == ending::link_cut && members() > 2)
      nemesis_.part_for_good();
    else
      for (auto n = (members() - 1) / 2; n > 0; --n)
        nemesis_.break_for_good(nemesis_.anybody());
    // Wait until half-open connections have been replaced. The healthy nodes
    // are only just a majority, so all links between them must work.
    time_.pass(3500);
  }

  /// Adds requests that make a failure more dangerous. The failed node may get
  /// entries that it must truncate later, and it may miss a channel change.
  void exploit(machine& victim) {
    if (victim.listens() && time_.chance.percent(50))
      clients_.send(victim, 0);
    if (auto& x = nemesis_.anybody(); x.listens() && time_.chance.percent(50))
      clients_.change(x, 0);
  }

  /// Reacts to a critical step of `node`, such as winning an election. It may
  /// inject a failure. It may also send a channel change immediately, while
  /// other nodes can still hold a read lease from the old leader.
  void provoke(node_id node, group_id group) {
    nemesis_.ambush(node);
    if (plan_.ambush == 0 || plan_.nodes == 1 || time_.chance.percent(50))
      return;
    clients_.change(machines_[node - 1], group);
    if (auto& x = nemesis_.anybody(); x.up())
      clients_.read(x, group);
  }

  /// Corrupts or erases the store of one node, and checks that the others keep
  /// serving.
  void ruin_a_store() {
    auto& x = nemesis_.anybody();
    x.broken = true;
    x.kill(time_.now(), false);
    x.threads().ruin();
    time_.pass(1000);
    probe(&clients::send);
    await(30'000, "L3: a quarantined replica is rebuilt",
          [&] { return !x.threads().has_quarantined_replica(); });
    await(5000, "V10: a member that takes no part is named as missing", [&] {
      return x.ready() || everywhere([](machine& other, group_id) {
               return !other.host().snapshot().missing.empty();
             });
    });
  }

  // -- checks after the failures ----------------------------------------------

  void expect_service() {
    await(10'000, "L1: every node serves every group within 10 s", [this] {
      return everywhere([](machine& x, group_id g) {
        return x.up() && (g != 0 || x.ready())
               && x.cache_validity().has_read_lease(g);
      });
    });
  }

  void expect_service_beside_a_slow_member(millis time) {
    for (const auto end = time_.now() + time; time_.now() < end;) {
      await(5000, "L8: healthy members are ready again within 5 s", [this] {
        return everywhere([this](machine& x, group_id) {
          require(x.cache_validity().serves(),
                  "L8: healthy members keep their clients");
          return x.host().ready_groups() == plan_.groups;
        });
      });
      time_.pass(50);
      require(clients_.longest <= 5000,
              "L8: healthy members respond within 5 s");
    }
  }

  void expect_voters() {
    await(plan_.outage + 60'000, "L6: every job of the administrator finishes",
          [this] { return administrator_.done(); });
    await(
      plan_.outage + 10'000, "V10: every listed node becomes a voter", [this] {
        return plan_.nodes == 1 || everywhere([this](machine& x, group_id g) {
                 return g != 0 || administrator_.is_settled(x);
               });
      });
  }

  void expect_recovery() {
    clients_.active = false;
    if (!administrator_.done())
      expect_voters();
    // A transfer from a failed node takes 10 s to move to another one.
    await(20'000, "L3: snapshots come to an end", [this] {
      return everywhere([](machine& x, group_id g) {
        return g != 0 || !x.up() || !x.receives_snapshot();
      });
    });
    expect_service();
    if (!stays_ill())
      expect_voters();
    await(30'000, "L2: every call ends", [this] { return clients_.idle(); });
    expect_equal_states();
    // Wait for a heartbeat that reports the recovered state to the other nodes.
    time_.pass(300);
    clients_.strict = true;
    probe(&clients::send);
    probe(&clients::change);
    expect_equal_states();
  }

  void expect_equal_states() {
    await(60'000, "L3: all apply everything within 60 s", [this] {
      return everywhere([this](machine& x, group_id g) {
        return x.up() && x.host().core_of(g) != nullptr
               && x.host().core_of(g)->applied_index()
                    == env_.logs[g].committed()
               && !x.host().store_full()
               && x.host().snapshot().groups[g].waiting == 0;
      });
    });
  }

  void expect_history() {
    auto readable = everywhere([this](machine& x, group_id g) {
      const auto& book = env_.ledgers[g];
      return static_cast<bool>(
        book.read(*x.threads().state_of(g), 1, book.last_acknowledged()));
    });
    require(readable, "V1: all history can be read");
  }

  /// Waits until leadership is balanced, that is, until no election has
  /// happened for `calm` ms.
  void settle(millis calm) {
    auto seen = elections();
    auto since = time_.now();
    await(30'000, "L4: elections come to an end", [&] {
      if (std::exchange(seen, elections()) != elections())
        since = time_.now();
      return time_.now() > since + calm;
    });
  }

  void expect_quiet() {
    const auto waiting = peers_in_backoff();
    // Wait for more than 4 s, after which a failed leadership transfer is
    // retried.
    settle(5000);
    auto before = elections();
    env_.net.frames = env_.net.bytes = 0;
    time_.pass(plan_.idle);
    auto frames_max = plan_.idle / 1000 * 30 * members() * (members() - 1);
    auto bytes_max = frames_max * (100 + 100 * plan_.groups);
    require(env_.net.bytes <= bytes_max
              && env_.net.frames
                   <= frames_max + bytes_max / plan_.link.frame_bytes_max,
            "L5: idle nodes send little more than beats");
    // Pause all nodes at once, as if their shared host machine had stalled.
    // This must not cause an election.
    for (auto& x : machines_)
      x.frozen_until = time_.now() + 2500;
    time_.pass(4000);
    // A member gets leaderships back when its backoff ends, which can be
    // minutes after its last failure. Then the check starts again.
    if (elections() != before && peers_in_backoff() < waiting)
      return expect_quiet();
    require(elections() == before, "L4: the leaders stay");
    time_.mark("quiet at the end");
  }

  // -- helpers ----------------------------------------------------------------

  /// Calls the client function `call`, such as a send or a read, for every Raft
  /// group at every healthy node.
  void ask_all(void (clients::*call)(machine&, group_id)) {
    everywhere([&](machine& x, group_id g) {
      (clients_.*call)(x, g);
      return true;
    });
  }

  void probe(void (clients::*call)(machine&, group_id)) {
    ask_all(call);
    await(30'000, "L2: every call ends", [this] { return clients_.idle(); });
  }

  bool everywhere(const std::function<bool(machine&, group_id)>& holds) {
    for (auto& x : machines_)
      for (group_id g = 0; g < plan_.groups && !x.broken && !x.off(); ++g)
        if (!holds(x, g))
          return false;
    return true;
  }

  void await(millis most, const char* rule,
             const std::function<bool()>& reached) {
    for (auto end = time_.now() + most; !reached(); time_.pass(25))
      require(time_.now() < end, rule);
  }

  std::size_t members() const {
    return env_.list ? env_.list->all.size() : plan_.nodes;
  }

  std::size_t peers_in_backoff() {
    std::size_t res = 0;
    for (auto& x : machines_)
      res += x.up() ? x.host().peers_in_backoff() : 0;
    return res;
  }

  std::uint64_t elections() const {
    std::uint64_t res = 0;
    for (const auto& x : env_.logs)
      res += x.elections();
    return res;
  }

  std::string describe(std::uint64_t seed, const char* test) const {
    auto res = "seed " + std::to_string(seed) + '\n' + time_.last_events()
               + "  plan " + std::string{plan_.name} + ", at "
               + std::to_string(time_.now()) + " ms\n";
    for (const auto& x : machines_)
      res += x.describe();
    return res + "  replay: APPLIERS=" + std::to_string(plan_.host.appliers)
           + " JINDOU_REPLAY=" + std::to_string(seed)
           + " build/tests/test_simulation --gtest_filter='" + test + "'";
  }

  environment env_;
  timeline& time_ = env_.time;
  const plan& plan_ = time_.plan;
  std::deque<machine> machines_;
  clients clients_{env_, machines_};
  nemesis nemesis_{env_, machines_};
  administrator administrator_{env_, machines_, nemesis_};
  age_checker ages_{time_};
  failure_context where_;
};

} // namespace

life_summary live_through(std::uint64_t seed, tier stores, bool verbose) {
  auto test
    = stores == tier::memory ? "tier_a_test.keeps*" : "tier_b_test.keeps*";
  return cluster_world{seed, draw_plan(seed, stores), test, verbose}.live();
}

life_summary live_with_revisions(std::uint64_t seed, tier stores,
                                 bool verbose) {
  auto with = draw_plan(seed, stores);
  with.revises = true;
  const auto* test = stores == tier::memory ? "revisions_test.*tier_a"
                                            : "revisions_test.*tier_b";
  return cluster_world{seed, std::move(with), test, verbose}.live();
}

void live_with_wrong_clocks(std::uint64_t seed, bool verbose) {
  using enum trouble;
  plan with{.name = "wrong clocks",
            .troubles = {kill, kill, stop, freeze, isolate, lead_moves},
            .nodes = seed % 4 == 0 ? 5U : 3U,
            .groups = 3,
            .outage = 5000,
            .call_gap = 150};
  cluster_world{seed, std::move(with), "wrong_clocks_test.*", verbose}
    .live_with_wrong_clocks();
}

void live_with_a_failing_link(std::uint64_t seed, bool verbose) {
  plan with{.name = "failing link",
            .troubles = {},
            .nodes = seed % 4 == 0 ? 5U : 3U,
            .groups = 3,
            .call_gap = 200};
  cluster_world{seed, std::move(with), "failing_link_test.*", verbose}
    .live_with_a_failing_link();
}

void live_with_a_slow_member(std::uint64_t seed, bool verbose) {
  plan with{.name = "slow member",
            .troubles = {},
            .nodes = seed % 5 == 0 ? 5U : 3U,
            .groups = seed % 3 == 0 ? 1U : 3U,
            .call_gap = 60,
            .burst = 2,
            .padding = 20'000};
  cluster_world{seed, std::move(with), "slow_member_test.stops*", verbose}
    .live_with_a_slow_member(seed % 4);
}

void live_overloaded(std::uint64_t seed, bool verbose) {
  plan with{.name = "overload", .troubles = {}, .groups = 3, .call_gap = 200};
  cluster_world{seed, std::move(with), "slow_member_test.moves*", verbose}
    .live_overloaded();
}

millis failover_time(std::uint64_t seed, bool verbose) {
  plan with{.name = "failover",
            .troubles = {},
            .groups = 33,
            .call_gap = 100,
            .job = 20,
            .lag = 2};
  return cluster_world{seed, std::move(with), "failover_test.*", verbose}
    .fail_over();
}

} // namespace jindou::sim::nodes
