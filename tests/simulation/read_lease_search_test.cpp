#include "cluster/member/reads/read_lease.hpp"
#include "tests/simulation/explore.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

// An exhaustive search over three real `read_lease` objects. Raft is replaced
// by a model with weaker guarantees: any node can be elected at any time, and a
// heartbeat never makes a leader step down.

namespace jindou::sim::read_leases {

namespace {

using cluster::long_ago;

enum verb { pass_time, heartbeat, deliver, elect, change, apply, restart };

/// One step of the node `at`. The meaning of `other` depends on `kind`. It is
/// the receiver of a heartbeat, the voter in an election, the follower that
/// stores a change, or the leader whose entries are applied.
struct step {
  verb kind = pass_time;
  member_place at = 0, other = 0;

  bool operator==(const step&) const = default;

  auto state() const {
    return std::tie(kind, at, other);
  }
};

std::string text_of(const step& x) {
  constexpr const char* names[]{"time",   "beat",  "deliver", "elect",
                                "change", "apply", "restart"};
  return names[x.kind] + (' ' + std::to_string(x.at)) + ' '
         + std::to_string(x.other);
}

/// The lease timeouts for the worst case of clock drift. In each time step, a
/// slow clock advances by 2 and a fast clock by 3. A lease on a slow clock then
/// ends in the same step in which a leader with a fast clock considers it
/// expired (`silence`).
constexpr cluster::read_lease_times times{
  .duration = 3, .silence = 6, .lag = 2};

struct sent_heartbeat {
  // The send times of this heartbeat and of the heartbeat to which it responds.
  // They replace the sequence numbers that real heartbeats have.
  std::int64_t sent = 0, echo = 0;
  raft::term_t term = 0;
  raft::log_index applied = 0;
  cluster::grant given = {};

  auto state() const {
    return std::tie(sent, echo, term, applied, given.term, given.commit,
                    given.ms, given.excused, given.visible_index);
  }
};

struct direction {
  std::optional<sent_heartbeat> under_way;
  std::int64_t last = long_ago, came = long_ago;

  auto state() const {
    return std::tie(under_way, last, came);
  }
};

struct replica {
  cluster::read_lease tracker;
  raft::term_t term = 1;
  raft::log_index applied = 0;
  bool leads = false;

  auto state() const {
    return std::tie(tracker, term, applied, leads);
  }
};

class world {
public:
  /// Creates the initial state. Node 0 is the leader and holds a read lease,
  /// because node 2 has responded to its heartbeat.
  world(member_place fast, std::vector<step> events) : fast_(fast) {
    nodes_[0].leads = true;
    for (step x : {step{apply, 0, 0},
                   {heartbeat, 0, 2},
                   {deliver, 0, 2},
                   {heartbeat, 2, 0},
                   {deliver, 2, 0}})
      take(x);
    events_ = std::move(events);
  }

  std::vector<step> steps() const {
    auto res = events_;
    std::erase_if(res, [this](const step& x) { return !possible(x); });
    for (member_place from = 0; from < 3; ++from)
      for (member_place to = 0; to < 3; ++to)
        if (links_[from][to].under_way)
          res.push_back({deliver, from, to});
    return res;
  }

  void take(const step& x) {
    if (auto i = std::ranges::find(events_, x); i != events_.end())
      events_.erase(i);
    perform(x);
    for (member_place i = 0; i < 3; ++i) {
      auto& y = nodes_[i];
      y.tracker.applied(i, y.applied);
      if (y.leads) {
        y.tracker.lead(y.term, clock(i));
        y.tracker.renew(y.applied, clock(i));
      }
      answered_ = std::max(answered_, y.tracker.visible_index());
    }
  }

  void check() const {
    for (member_place i = 0; i < 3; ++i)
      require(clock(i) >= nodes_[i].tracker.until()
                || nodes_[i].applied >= answered_,
              "V11: no trusted view is older than a change that was answered");
  }

  auto state() const {
    return std::tie(nodes_, links_, events_, time_, committed_, answered_);
  }

private:
  std::int64_t clock(member_place of) const {
    return time_ * (of == fast_ ? 3 : 2);
  }

  bool possible(const step& x) const {
    auto commands = [this](member_place leader, member_place follower) {
      return nodes_[leader].leads
             && nodes_[leader].term >= nodes_[follower].term;
    };
    return (x.kind != change || commands(x.at, x.other))
           && (x.kind != apply || commands(x.other, x.at));
  }

  static void enter(replica& x, raft::term_t term) {
    x.leads = x.leads && x.term >= term;
    x.term = std::max(x.term, term);
  }

  void perform(const step& x) {
    auto& self = nodes_[x.at];
    auto& other = nodes_[x.other];
    switch (x.kind) {
    case pass_time:
      ++time_;
      return;
    case heartbeat:
      return send(x.at, x.other);
    case deliver:
      return receive(x.at, x.other);
    case elect:
      self.term = std::max(self.term, other.term) + 1;
      self.leads = true;
      self.applied = committed_;
      return enter(other, self.term);
    case change:
      self.applied = ++committed_;
      return enter(other, self.term);
    case apply:
      self.applied = other.applied;
      return enter(self, other.term);
    case restart:
      self = {{3, x.at, times}, self.term};
      for (auto& from : links_)
        from[x.at] = {};
      links_[x.at] = {};
    }
  }

  void send(member_place from, member_place to) {
    auto& self = nodes_[from];
    const auto& back = links_[to][from];
    sent_heartbeat x{clock(from), back.last, self.term, self.applied};
    if (self.leads)
      x.given = self.tracker.give(to, self.applied, back.came, clock(from));
    links_[from][to].under_way = x;
  }

  void receive(member_place from, member_place to) {
    auto x = *links_[from][to].under_way;
    links_[from][to] = {{}, x.sent, clock(to)};
    auto& self = nodes_[to];
    self.tracker.applied(from, x.applied);
    if (self.leads && x.term == self.term)
      self.tracker.answered(from, x.echo);
    if (x.given.term != 0)
      self.tracker.take(x.given, self.term, x.echo);
  }

  member_place fast_;
  std::array<replica, 3> nodes_{
    {{{3, 0, times}}, {{3, 1, times}}, {{3, 2, times}}}};
  std::array<std::array<direction, 3>, 3> links_;
  std::vector<step> events_; // Each listed event happens once.
  std::int64_t time_ = 0;
  raft::log_index committed_ = 0, answered_ = 0;
};

TEST(read_lease_search_test, waits_for_the_lease_of_a_slow_follower) {
  EXPECT_GT(explore(world{0,
                          {{pass_time},
                           {pass_time},
                           {change, 0, 1},
                           {heartbeat, 0, 1},
                           {heartbeat, 1, 0},
                           {heartbeat, 2, 0},
                           {heartbeat, 0, 2},
                           {apply, 1, 0}}}),
            1'000U);
}

TEST(read_lease_search_test, waits_for_the_leases_of_earlier_terms) {
  EXPECT_GT(explore(world{1,
                          {{pass_time},
                           {pass_time},
                           {elect, 1, 2},
                           {elect, 2, 1},
                           {change, 1, 2},
                           {heartbeat, 0, 2},
                           {heartbeat, 2, 0},
                           {heartbeat, 2, 1}}}),
            1'000U);
}

TEST(read_lease_search_test, honours_an_applied_index_after_a_restart) {
  EXPECT_GT(explore(world{1,
                          {{elect, 1, 2},
                           {change, 1, 2},
                           {apply, 2, 1},
                           {apply, 0, 1},
                           {restart, 2},
                           {heartbeat, 2, 1},
                           {heartbeat, 2, 0},
                           {heartbeat, 0, 2},
                           {heartbeat, 0, 1}}}),
            1'000U);
}

} // namespace

} // namespace jindou::sim::read_leases
