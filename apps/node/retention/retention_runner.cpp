#include "apps/node/retention/retention_runner.hpp"

#include "apps/node/retention/erasure_runner.hpp"
#include "apps/node/retention/push_sweep.hpp"
#include "apps/node/retention/report_sweep.hpp"
#include "apps/node/retention/revocation_sweep.hpp"
#include "apps/node/spawn_detached.hpp"
#include "messages/log/commands/command.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/retention/group_retention.hpp"
#include "storage/retention/work_pace.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <stop_token>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

/// The longest interval between two checks for purged and expired messages.
constexpr std::chrono::nanoseconds retention_look_max = std::chrono::seconds{5};

/// A shorter pause is not logged in a cluster, where a late heartbeat causes
/// it.
constexpr std::chrono::nanoseconds cluster_pause_min = std::chrono::seconds{3};

class retention_runner {
public:
  retention_runner(storage::connection db, retention_options options)
      : options_(std::move(options)),
        store_(std::move(db)),
        loop_(options_.node) {
    for (group_id id = 0; id < options_.node.slots().groups.size(); ++id)
      groups_.push_back({id, storage::group_retention{id}});
  }

  void run(const std::stop_token& stop) {
    options_.ages->keep_file();
    erasure_runner erasure{store_.db(), options_, loop_, look_interval()};
    for (auto due = turn(clock::now());
         loop_.idle_until(std::min(due, erasure.turn()), stop);)
      if (clock::now() >= due)
        due = turn(due);
  }

private:
  using clock = std::chrono::steady_clock;

  struct group {
    group_id id = 0;
    storage::group_retention work;
    std::optional<clock::time_point> walked = {};
  };

  bool leads(const group& x) const {
    return options_.node.slots().cache_validity->leads(x.id);
  }

  clock::duration look_interval() const {
    return std::min(options_.config->retention.interval, retention_look_max);
  }

  /// Runs one retention step for the next Raft group that this node leads and
  /// that has work to do. Before that, it looks for new work if the check
  /// interval has passed. Returns the time at which to call again.
  clock::time_point turn(clock::time_point due) {
    auto now = clock::now();
    const auto& chosen = options_.config->retention;
    if (now >= next_look_) {
      next_look_ = now + look_interval();
      look(now);
      if (uses_jwt(*options_.config))
        sweep_revocations(options_, loop_, next_revocations_++);
      look_at_reports(now);
      old_registrations_.step(options_, loop_);
    }
    auto after_step = [&](group& x, std::uint32_t rate) {
      return storage::work_pace{rate}.next(due, now, step(x));
    };
    if (auto* x = next_with(&storage::group_retention::deletes))
      return after_step(*x, std::max(chosen.rate, chosen.delete_rate));
    if (auto* x = next_with(&storage::group_retention::busy))
      return after_step(*x, chosen.rate);
    return next_look_;
  }

  /// Without `moderation.on`, there can only be reports from earlier times.
  void look_at_reports(clock::time_point now) {
    if (!options_.config->moderation.on && now < next_report_sweep_)
      return;
    next_report_sweep_ = now + std::chrono::minutes{1};
    sweep_reports(options_, loop_);
  }

  /// Returns the next group that this node leads and that has such work.
  group* next_with(bool (storage::group_retention::*has_work)() const) {
    for (std::size_t n = 0; n < groups_.size(); ++n) {
      auto& x = groups_[next_group_++ % groups_.size()];
      if ((x.work.*has_work)() && leads(x))
        return &x;
    }
    return nullptr;
  }

  void look(clock::time_point now) {
    options_.ages->keep_file();
    std::size_t held = 0;
    auto paused = false;
    for (auto& x : groups_) {
      if (!leads(x))
        continue;
      const auto terms = terms_of(x.id);
      auto due = !x.walked || (x.work.needs_time() && terms.now != 0)
                 || now >= *x.walked + options_.config->retention.interval;
      x.walked = due ? now : x.walked;
      if (auto done = x.work.look(store_, terms, due); !done)
        failed(x, done.error());
      held += x.work.held() || x.work.needs_time() ? 1U : 0U;
      paused = paused || x.work.needs_time();
    }
    options_.health->retention_held = held;
    log_pause(paused, now);
  }

  void log_pause(bool paused, clock::time_point now) {
    if (paused) {
      paused_since_ = paused_since_.value_or(now);
      if ((!options_.cluster || now >= *paused_since_ + cluster_pause_min)
          && !std::exchange(pause_logged_, true))
        spdlog::error("[retention-paused] the removal of messages by age is "
                      "paused: {}.",
                      options_.ages->advice());
      return;
    }
    paused_since_.reset();
    if (pause_logged_ && options_.ages->confirmed() != 0) {
      pause_logged_ = false;
      spdlog::info("[retention-resumed] the clock is trusted again, and the "
                   "removal of messages by age continues");
    }
  }

  /// Runs one retention step of a group. Returns the amount of work in rows,
  /// from which the caller computes the pause before the next step.
  std::size_t step(group& x) {
    auto next = x.work.step(store_, terms_of(x.id));
    if (!next)
      failed(x, next.error());
    else if (!next->commands.empty() && !carry_out(x.id, next->commands))
      x.work.failed();
    return next ? next->work() : removed_rows_max;
  }

  bool carry_out(group_id in, const std::vector<command::any>& all) {
    auto done = loop_.run(loop_.call().propose(data_owner::group(in), all));
    if (!done)
      return false;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if ((*done)[i].error != errc::none)
        return false;
      if (command::op_of(all[i]) != command::op::messages_hide)
        options_.counters->add(counter::messages_removed, (*done)[i].changed);
    }
    return true;
  }

  void failed(group& x, const storage::error& why) const {
    x.work.failed();
    if (!passes(why.what))
      options_.fatal(why);
  }

  storage::retention_terms terms_of(group_id id) const {
    const auto& chosen = options_.config->retention;
    auto held_after = [&](std::chrono::nanoseconds wait) {
      return options_.cluster ? held_by_all(*options_.cluster->snapshot(), id,
                                            wait, clock::now() - started_)
                              : storage::index_max;
    };
    return {options_.ages->confirmed(),
            held_after(chosen.member_wait),
            policy_of(*options_.config),
            chosen.expire_on,
            held_after(std::min(chosen.member_wait, chosen.delete_wait)),
            storage::work_pace{chosen.rate}.removed_rows()};
  }

  retention_options options_;
  storage::stored_history store_;
  actors::call_loop loop_;
  std::vector<group> groups_;
  std::size_t next_group_ = 0;
  std::uint8_t next_revocations_ = 0;
  clock::time_point next_report_sweep_;
  push_sweep old_registrations_;
  std::optional<clock::time_point> paused_since_;
  bool pause_logged_ = false;
  clock::time_point started_ = clock::now();
  /// The time of the next check. The first check is delayed by one interval, so
  /// that it does not run while the groups are starting.
  clock::time_point next_look_ = clock::now() + look_interval();
};

/// Returns the status of `node` in `group`. A node without an entry has never
/// been heard from.
raft_snapshot::peer peer_in(const raft_snapshot::group& group, node_id node) {
  auto at = std::ranges::find(group.peers, node, &raft_snapshot::peer::node);
  return at != group.peers.end() ? *at : raft_snapshot::peer{node};
}

/// Returns the status of `node`, or null if it does not respond.
const raft_snapshot::member* live_member(const raft_snapshot& cluster,
                                         node_id node) {
  for (const auto& x : cluster.members)
    if (x.listed.node() == node && x.alive)
      return &x;
  return nullptr;
}

} // namespace

raft::log_index held_by_all(const raft_snapshot& cluster, group_id group,
                            std::chrono::nanoseconds wait,
                            std::chrono::nanoseconds uptime) {
  auto x = std::ranges::find(cluster.groups, group, &raft_snapshot::group::id);
  if (x == cluster.groups.end() || x->members.empty())
    return 0;
  auto res = x->applied;
  for (const auto& member : x->members) {
    if (member.id == x->replica)
      continue;
    auto other = peer_in(*x, member.node);
    const auto* live = live_member(cluster, member.node);
    auto absent_ms = other.age_ms < 0 ? whole_ms(uptime) : other.age_ms;
    if (live == nullptr && x->level > first_feature_level
        && absent_ms > whole_ms(wait))
      continue;
    if (live == nullptr || live->copy.groups_left > 0)
      return 0;
    res = std::min({res, other.match, other.applied});
  }
  return res;
}

storage::result<std::jthread> start_retention(caf::actor_system& system,
                                              retention_options options) {
  if (!actors::allows_threads(system))
    return std::jthread{};
  auto db = storage::connection::open(
    {.path = options.config->node.data_dir + "/store.db",
     .read_only = true,
     .cache_kib = 2'048});
  if (!db)
    return db.error();
  auto runner
    = std::make_unique<retention_runner>(*std::move(db), std::move(options));
  return std::jthread{
    [x = std::move(runner)](const std::stop_token& stop) { x->run(stop); }};
}

} // namespace jindou::app
