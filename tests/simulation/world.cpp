#include "tests/simulation/world.hpp"

#include "tests/simulation/changes.hpp"
#include "tests/simulation/checker.hpp"
#include "tests/simulation/fingerprint.hpp"
#include "tests/simulation/profile.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <array>
#include <cinttypes>
#include <cstddef>
#include <cstdio>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::sim {

namespace {

constexpr millis for_ever = millis{1} << 40;

/// The length of a leader's read lease, in its own ticks. The lease starts when
/// the leader sends a heartbeat to which a quorum later responds.
constexpr millis lease_ticks = 15;

/// The state of one direction of a link, and the sender's data about that peer.
struct link_state {
  millis cut_until = 0, clogged_until = 0, blocked_until = 0;
  /// The term and send time of the last heartbeat that the peer sent as leader.
  std::pair<term_t, millis> heard;
  /// The term and send time of this node's last heartbeat to which the peer has
  /// responded.
  std::pair<term_t, millis> answered;
  replica_id answered_by = 0;
};

struct occurrence {
  enum class what { tick, arrive, persist, apply, fetch, flush, propose };
  what kind = what::tick;
  node_id at = 0;
  packet carries{};
  millis sent = 0;
  std::pair<term_t, millis> echo{};
};

struct machine {
  node host;
  millis tick = 50;
  std::uint64_t ticks = 0;
  millis down_until = 0, paused_until = 0, disk_until = 0;
  // True if this node keeps its failure after the other nodes have recovered.
  bool broken = false;
  // For each kind of event (`occurrence`), true if one is already scheduled for
  // this node.
  std::array<bool, 7> scheduled{};
  std::array<link_state, 8> to{};
};

class world {
public:
  world(std::uint64_t seed, marks& seen, bool verbose)
      : seed_(seed),
        chance_(seed),
        profile_(draw_profile(chance_)),
        seen_(seen),
        verbose_(verbose) {
    machines_.reserve(profile_.group.nodes);
    for (replica_id id = 1; id <= profile_.group.nodes; ++id) {
      machines_.push_back({{profile_.group, id}, chance_.between(45, 55)});
      nodes_.push_back(&machines_.back().host);
      schedule(machines_.back(), what::tick, chance_.between(0, 50));
      schedule(machines_.back(), what::propose, 0);
    }
    bootstrap_from_ = chance_.between(0, 5000);
  }

  run_summary run() {
    failure_context where{[this] { return describe(); }};
    while (now_ < 30'000) {
      pass(chance_.between(1, profile_.fault_gap));
      auto leading = ready_leader();
      strike(leading != nullptr && chance_.percent(50) ? *leading : anybody());
    }
    heal();
    expect_recovery();
    summary_.commits = history_.committed();
    return summary_;
  }

private:
  using what = occurrence::what;

  // -- time -------------------------------------------------------------------

  /// Schedules an event of this kind for `m`, unless one is already scheduled.
  void schedule(machine& m, what kind, millis after) {
    if (!std::exchange(m.scheduled.at(static_cast<std::size_t>(kind)), true))
      agenda_.emplace(now_ + after, occurrence{kind, m.host.number()});
  }

  void pass(millis time) {
    auto end = now_ + time;
    while (!agenda_.empty() && agenda_.begin()->first <= end) {
      auto next = agenda_.extract(agenda_.begin());
      now_ = next.key();
      auto& x = next.mapped();
      auto& m = machines_[x.at - 1];
      if (x.kind == what::arrive && now_ < m.down_until)
        continue;
      next.key() = std::max({m.down_until, m.paused_until,
                             x.kind == what::persist ? m.disk_until : 0});
      if (now_ < next.key())
        agenda_.insert(std::move(next));
      else
        happen(m, x);
    }
    now_ = end;
  }

  void happen(machine& m, occurrence& x) {
    require(++summary_.steps < 5'000'000, "L5: messages do not multiply");
    summary_.trace = fingerprint::of(summary_.trace, now_, x.kind, x.at);
    m.scheduled.at(static_cast<std::size_t>(x.kind)) = false;
    switch (x.kind) {
    case what::tick:
      return tick(m);
    case what::flush:
      return flush(m);
    case what::arrive:
      arrive(m, x);
      break;
    case what::persist:
      m.host.persist();
      break;
    case what::apply:
      m.host.apply();
      break;
    case what::fetch:
      m.host.fetch(!chance_.percent(profile_.loss));
      break;
    case what::propose:
      propose(m);
    }
    if (chance_.percent(profile_.batching))
      schedule(m, what::flush, chance_.between(0, profile_.delay));
    else
      flush(m);
  }

  // -- the simulated Raft host ------------------------------------------------

  void tick(machine& m) {
    schedule(m, what::tick, m.tick);
    auto& core = m.host.core();
    core.tick();
    administer(m);
    flush(m);
    if (++m.ticks % 2 != 0 || now_ < m.down_until)
      return;
    if (m.ticks % 10 == 0)
      m.host.end_snapshot_wait();
    for (auto peer : nodes_) {
      if (peer == &m.host)
        continue;
      core.credit(peer->id(), now_ >= m.to.at(peer->number()).blocked_until);
      transmit(m, m.host.heartbeat(peer->id()));
    }
  }

  /// Bootstraps the group, trims the log, sends a snapshot that no replica has
  /// asked for, or changes the members.
  void administer(machine& m) {
    auto& core = m.host.core();
    if (m.host.id() == 1 && now_ >= bootstrap_from_ && history_.committed() == 1
        && m.host.bootstrap())
      for (auto x : nodes_)
        require(x == &m.host || x->core().term() == 1,
                "I9: a bootstrap that is not durable has no effect");
    if (chance_.percent(profile_.trimming))
      m.host.trim();
    if (!core.leads())
      return;
    if (chance_.percent(profile_.trimming))
      if (const auto& to = anybody(); &to != &m)
        m.host.send_snapshot(to.host.id());
    std::optional<raft::member_change> next;
    if (healed_)
      next = repairing_change(nodes_, m.host);
    else if (chance_.percent(profile_.changes))
      next = random_change(nodes_, m.host, chance_);
    if (next && core.change(*next))
      ++summary_.changes;
  }

  void propose(machine& m) {
    if (profile_.proposal_gap == 0)
      return;
    schedule(m, what::propose, chance_.between(1, profile_.proposal_gap));
    if (m.host.core().inspect().role == raft::role::leader)
      for (auto n = chance_.one_of({1, 1, 1, 4}); n > 0; --n)
        m.host.propose(chance_.between(0, 64));
  }

  void arrive(machine& m, occurrence& x) {
    if (verbose_)
      say(text_of(x.carries));
    seen_.arrives(m.host, x.carries);
    if (const auto& row = x.carries.heartbeat) {
      auto from = x.carries.message.from;
      auto& link = m.to.at(node_of(from));
      if (row->leader == from)
        link.heard = {row->term, x.sent};
      else if (row->term == x.echo.first && x.echo > link.answered)
        std::tie(link.answered, link.answered_by) = std::pair{x.echo, from};
    }
    m.host.receive(std::move(x.carries));
  }

  void flush(machine& m) {
    auto did = m.host.flush();
    if (verbose_
        && (!did.send.empty() || did.after.commit != did.before.commit))
      say(text_of(m.host) + ", " + members_of(m.host));
    history_.check(nodes_, m.host, did);
    check_lease(m);
    seen_.flushed(m.host, did);
    for (const auto& x : did.events)
      summary_.elections += x.what == raft::event::what::leading ? 1 : 0;
    for (const auto& x : did.send) {
      check_size(x.message);
      transmit(m, x);
    }
    if (m.host.jobs() > 0)
      schedule(m, what::persist, chance_.between(1, profile_.job));
    if (m.host.applying())
      schedule(m, what::apply, chance_.between(0, profile_.delay));
    if (m.host.fetching())
      schedule(m, what::fetch, chance_.between(1, profile_.job));
    if (delicate(did) && chance_.percent(profile_.ambush))
      strike(m);
  }

  void transmit(const machine& m, const packet& x) {
    auto to = node_of(x.message.to);
    const auto& link = m.to.at(to);
    if (!x.heartbeat && takes_part(m) && takes_part(machines_[to - 1]))
      ++messages_;
    if (now_ < link.cut_until || chance_.percent(profile_.loss))
      return;
    for (int n = chance_.percent(profile_.repetition) ? 2 : 1; n > 0; --n) {
      auto delay = chance_.percent(profile_.stragglers) ? 2000 : profile_.delay;
      agenda_.emplace(std::max(now_, link.clogged_until)
                        + chance_.between(1, delay),
                      occurrence{what::arrive, to, x, now_, link.heard});
    }
  }

  // -- failure injection ------------------------------------------------------

  /// Returns true if the node has just taken a critical step, such as a vote or
  /// a log truncation. A failure at this moment is most likely to expose a bug.
  static bool delicate(const effects& did) {
    const auto& [before, after, send, events, appended, truncated] = did;
    auto votes = std::any_of(send.begin(), send.end(), [](const packet& x) {
      return x.message.kind == raft::message::what::vote
             || (x.message.kind == raft::message::what::voted
                 && x.message.granted);
    });
    if (after.role != raft::role::leader)
      return votes || truncated != 0 || (appended == 2 && after.term == 2);
    return !events.empty() || (!after.ready && after.commit > before.commit);
  }

  void strike(machine& m) {
    unsigned kind = 0;
    while ((kind & profile_.faults) == 0)
      kind = 1U << chance_.between(0, fault_kinds - 1);
    auto until = now_ + chance_.between(100, profile_.outage);
    calm_from_ = std::max(calm_from_, until);
    if (verbose_)
      say("fault " + std::to_string(kind) + " at " + std::to_string(m.host.id())
          + " until " + std::to_string(until));
    switch (kind) {
    case crash:
      return kill(m, chance_.percent(50) ? now_ : until);
    case power_cut:
      for (auto& x : machines_)
        kill(x, chance_.between(now_, until));
      return;
    case pause:
      m.paused_until = until;
      return;
    case disk_hang:
      m.disk_until = until;
      return;
    case clog:
      m.to.at(anybody().host.number()).clogged_until = until;
      return;
    case no_credit:
      m.to.at(anybody().host.number()).blocked_until = until;
      return;
    case transfer:
      m.host.core().transfer(anybody().host.id());
      return;
    case lost_disk:
      return lose_disk(m, until);
    case isolation:
      return partition(1U << m.host.number(), 0, until);
    case split:
      return partition(chance_.between(0, 255), 0, until);
    default:
      return partition(0, 35, until);
    }
  }

  /// Crashes the node and keeps it down until `until`. A random number of its
  /// pending disk jobs become durable, but no acknowledgement is sent for them.
  void kill(machine& m, millis until) {
    if (now_ >= m.disk_until)
      for (auto n = chance_.between(0, m.host.jobs()); n > 0; --n)
        m.host.persist();
    seen_.crashes(m.host);
    m.host.restart(chance_.between(1, 2 * m.host.core().applied_index()));
    m.down_until = until;
    for (auto& link : m.to)
      link.heard = link.answered = {};
  }

  /// Replaces the node's disk if the group can survive that. Otherwise the node
  /// only crashes.
  void lose_disk(machine& m, millis until) {
    kill(m, until);
    auto members = history_.settled_members(nodes_);
    if (members && viable(nodes_, members->all, m.host.id()))
      m.host.lose_disk();
  }

  /// Blocks the links between the nodes in the bit set `side` and all other
  /// nodes. Each remaining link is blocked with the probability `percent`.
  void partition(std::uint64_t side, std::uint64_t percent, millis until) {
    for (auto& m : machines_)
      for (replica_id id = 1; id <= machines_.size(); ++id) {
        auto crosses = ((side >> m.host.number() ^ side >> id) & 1) != 0;
        if (!crosses && !chance_.percent(percent))
          continue;
        m.to.at(id).cut_until = until;
        if (chance_.percent(30))
          m.host.core().unreachable(nodes_[id - 1]->id());
      }
  }

  /// Stops injecting failures and waits until the current ones have ended. In
  /// half of the runs with fixed members, a minority of nodes fails
  /// permanently. Such a node stays down, cannot receive, cannot send, or has a
  /// hanging disk.
  void heal() {
    auto lasting = profile_.changes == 0 && history_.committed() > 1
                   && chance_.percent(50);
    healed_ = true;
    profile_ = {.name = profile_.name,
                .hasty = profile_.hasty,
                .proposal_gap = 500,
                .group = profile_.group};
    for (auto n = lasting ? (machines_.size() - 1) / 2 : 0; n > 0; --n)
      break_for_ever(anybody());
    pass(calm_from_ - now_);
  }

  void break_for_ever(machine& m) {
    m.broken = true;
    switch (chance_.between(0, profile_.hasty ? 2 : 3)) {
    case 0:
      return kill(m, for_ever);
    case 1:
      for (auto& x : machines_)
        x.to.at(m.host.number()).cut_until = for_ever;
      return;
    case 2:
      for (auto& link : m.to)
        link.cut_until = for_ever;
      return;
    default:
      m.disk_until = for_ever;
    }
  }

  // -- checks of timing and limits --------------------------------------------

  void check_lease(const machine& m) const {
    auto index = m.host.core().read_index();
    if (profile_.hasty || !index || *index >= history_.committed())
      return;
    auto promised = [&](replica_id id) {
      const auto& link = m.to.at(node_of(id));
      return id == m.host.id()
             || (link.answered_by == id
                 && link.answered.first == m.host.core().term()
                 && now_ < link.answered.second + lease_ticks * m.tick);
    };
    require(!m.host.core().shared().quorum().agrees(promised),
            "I10: under a lease a read index covers all commits");
  }

  void check_size(const raft::message& x) const {
    std::size_t bytes = 0;
    for (const auto& e : x.entries)
      bytes += e.bytes.size();
    require(x.entries.size() <= 1
              || bytes <= profile_.group.core.limits.append_bytes_max,
            "I11: an append keeps its bound");
  }

  void expect_recovery() {
    auto await = [this](millis time, const char* rule, auto reached) {
      for (auto end = now_ + time; !reached(); pass(100))
        require(now_ < end, rule);
    };
    await(10'000, "L1: a leader is ready within 10 s",
          [this] { return ready_leader() != nullptr; });
    // Wait for delayed packets and for a leadership transfer in progress.
    pass(3000);
    await(30'000, "L2: proposals commit within 30 s",
          [this, old = history_.committed()] {
            return history_.committed() > old;
          });
    profile_.proposal_gap = 0;
    await(60'000, "L3: all members vote and apply everything within 60 s",
          [this] { return caught_up(); });
    // A restarted node must catch up even if there are no new writes.
    if (auto& m = anybody(); !m.broken && &m != ready_leader())
      kill(m, now_);
    await(60'000, "L3: a follower that restarts applies everything again",
          [this] { return caught_up(); });
    pass(500);
    auto elections = summary_.elections;
    messages_ = 0;
    pass(chance_.percent(5) ? 60'000 : 3000);
    require(summary_.elections == elections, "L4: the leader stays");
    require(messages_ == 0, "L5: an idle group sends only beats");
  }

  bool caught_up() {
    auto leading = ready_leader();
    if (leading == nullptr || repairing_change(nodes_, leading->host))
      return false;
    const auto& core = leading->host.core();
    last_members_ = core.shared().quorum();
    return std::ranges::all_of(machines_, [&](const machine& m) {
      return !takes_part(m) || m.host.core().applied_index() == core.last();
    });
  }

  // -- helpers ----------------------------------------------------------------

  /// True if `m` is healthy and a member at the end of the run. A removed voter
  /// does not learn of its removal, and keeps asking for pre-votes.
  bool takes_part(const machine& m) const {
    return !m.broken && last_members_.contains(m.host.id());
  }

  machine* ready_leader() {
    for (auto& m : machines_)
      if (!m.broken && m.host.core().inspect().ready)
        return &m;
    return nullptr;
  }

  machine& anybody() {
    return machines_[chance_.between(0, machines_.size() - 1)];
  }

  void say(const std::string& line) const {
    std::printf("%6" PRIu64 " %s\n", now_, line.c_str());
  }

  std::string describe() const {
    auto res = "seed " + std::to_string(seed_) + "\n  profile ";
    res.append(profile_.name)
      .append(", step " + std::to_string(summary_.steps));
    for (const auto& m : machines_)
      res.append(m.broken ? "\n  broken: " : "\n  ")
        .append(text_of(m.host) + ", " + members_of(m.host));
    return res + "\n  replay: JINDOU_REPLAY=" + std::to_string(seed_)
           + " build/tests/test_simulation --gtest_filter='*.replays*'";
  }

  std::uint64_t seed_;
  dice chance_;
  profile profile_;
  checker history_;
  marks& seen_;
  bool verbose_;
  std::vector<machine> machines_;
  std::vector<const node*> nodes_;
  // The scheduled events by time. Events with equal times run in insertion
  // order.
  std::multimap<millis, occurrence> agenda_;
  millis now_ = 0, bootstrap_from_ = 0, calm_from_ = 0;
  bool healed_ = false;
  raft::quorum last_members_{{}};
  // The number of messages between healthy nodes, not counting heartbeats.
  std::uint64_t messages_ = 0;
  run_summary summary_;
};

} // namespace

run_summary run_world(std::uint64_t seed, marks& seen, bool verbose) {
  return world{seed, seen, verbose}.run();
}

} // namespace jindou::sim
