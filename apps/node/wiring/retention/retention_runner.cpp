#include "apps/node/wiring/retention/retention_runner.hpp"

#include "actors/chat/polls/service/poll_sweep.hpp"
#include "actors/chat/reports/service/report_sweep.hpp"
#include "actors/chat/threads/quote_removal.hpp"
#include "actors/chat/users/service/revocation_sweep.hpp"
#include "actors/node_api/reads.hpp"
#include "apps/node/wiring/retention/erasure_runner.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/chat/history/retention/work_pace.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <string>
#include <utility>

namespace jindou::app {

namespace {

/// The longest interval between two checks for purged and expired messages.
constexpr std::chrono::nanoseconds retention_look_max = std::chrono::seconds{5};

/// The same for stale quotes. Reads return them until then.
constexpr std::chrono::nanoseconds quote_look_max = std::chrono::seconds{1};

/// A shorter pause is not logged in a cluster, where a late heartbeat causes
/// it.
constexpr std::chrono::nanoseconds cluster_pause_min = std::chrono::seconds{3};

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
    if (live == nullptr && absent_ms > whole_ms(wait))
      continue;
    if (live == nullptr || live->copy.groups_left > 0)
      return 0;
    res = std::min({res, other.match, other.applied});
  }
  return res;
}

retention_runner::retention_runner(actors::service_context& context,
                                   retention_options options)
    : context_(context),
      options_(std::move(options)),
      old_registrations_(context, options_.counters, options_.providers) {
  for (group_id id = 0; id < context.node().slots().groups.size(); ++id)
    groups_.push_back({id, storage::group_retention{id}});
}

actors::waiting<void> retention_runner::run() {
  options_.ages->keep_file();
  erasure_runner erasure{context_, options_, look_interval()};
  for (auto due = context_.now(), quotes_due = due;;) {
    if (context_.now() >= due)
      due = co_await turn(due);
    if (context_.now() >= quotes_due)
      quotes_due = co_await remove_quotes();
    const auto until = std::min({due, quotes_due, erasure.turn()});
    co_await context_.wait_for_work(until);
  }
}

bool retention_runner::leads(const group& x) const {
  return context_.node().slots().cache_validity->leads(x.id);
}

retention_runner::clock::duration retention_runner::look_interval() const {
  return std::min(options_.config->retention.interval, retention_look_max);
}

/// Runs one retention step for the next Raft group that this node leads and
/// that has work to do. Before that, it looks for new work if the check
/// interval has passed. Returns the time at which to call again.
actors::waiting<retention_runner::clock::time_point>
retention_runner::turn(clock::time_point due) {
  const auto now = context_.now();
  if (now >= next_look_) {
    next_look_ = now + look_interval();
    look(now);
    co_await sweep_tables(now);
  }
  const auto& chosen = options_.config->retention;
  storage::work_pace pace{std::max(chosen.rate, chosen.delete_rate)};
  auto* x = next_with(&storage::group_retention::deletes);
  if (x == nullptr) {
    pace.rate = chosen.rate;
    x = next_with(&storage::group_retention::busy);
  }
  if (x == nullptr)
    co_return next_look_;
  const auto rows = co_await step(*x);
  co_return pace.next(due, now, rows);
}

/// The confirmed time is 0 while the clock may be wrong. Nothing expires then.
actors::waiting<void> retention_runner::sweep_tables(clock::time_point now) {
  auto& ages = *options_.ages;
  co_await actors::sweep_revocations(context_, next_revocations_++,
                                     ages.confirmed(),
                                     options_.config->jwt.life_max);
  // Without `moderation.on`, there can only be reports from earlier times.
  if (options_.config->moderation.on || now >= next_report_sweep_) {
    next_report_sweep_ = now + std::chrono::minutes{1};
    const auto open = co_await actors::sweep_reports(
      context_, *options_.counters, ages.confirmed());
    options_.health->open_reports = open.reports;
    options_.health->report_waited_s = open.oldest_waited_s;
  }
  co_await actors::sweep_polls(context_, ages.confirmed());
  co_await dead_answers_.step(options_.config->channel.stream_timeout);
  co_await old_registrations_.step(ages.confirmed());
}

/// Runs one step in each data group that this node leads. Returns the time at
/// which to call again.
actors::waiting<retention_runner::clock::time_point>
retention_runner::remove_quotes() {
  const auto now = context_.now();
  std::size_t rows = 0;
  for (auto& x : groups_) {
    const std::uint64_t applied = options_.health->applied[x.id];
    if (x.id == 0 || !leads(x) || x.without_stale_quotes == applied)
      continue;
    const auto done
      = co_await actors::remove_some_quotes(context_.call(), x.id);
    if (done && *done == 0) {
      x.without_stale_quotes = applied;
    } else if (done) {
      rows += *done;
    } else if (!actors::is_down(done.error())) {
      has_failed_ = true;
      context_.note_error(std::string{to_string(done.error())});
    }
  }
  const storage::work_pace pace{options_.config->retention.rate};
  co_return rows == 0 ? now + std::min(look_interval(), quote_look_max)
                      : pace.next(now, now, rows);
}

/// Returns the next group that this node leads and that has such work.
retention_runner::group*
retention_runner::next_with(bool (storage::group_retention::*has_work)()
                              const) {
  for (std::size_t n = 0; n < groups_.size(); ++n) {
    auto& x = groups_[next_group_++ % groups_.size()];
    if ((x.work.*has_work)() && leads(x))
      return &x;
  }
  return nullptr;
}

void retention_runner::look(clock::time_point now) {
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
    if (auto done = x.work.look(*options_.store, terms, due); !done)
      failed(x, done.error());
    held += static_cast<std::size_t>(x.work.held() || x.work.needs_time());
    paused = paused || x.work.needs_time();
  }
  options_.health->retention_held = held;
  log_pause(paused, now);
  context_.set_backlog(static_cast<std::size_t>(
    std::ranges::count_if(groups_, [this](const group& x) {
      return leads(x) && (x.work.busy() || x.work.deletes());
    })));
  if (!std::exchange(has_failed_, false))
    context_.note_success();
}

void retention_runner::log_pause(bool paused, clock::time_point now) {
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
actors::waiting<std::size_t> retention_runner::step(group& x) {
  const auto next = x.work.step(*options_.store, terms_of(x.id));
  if (!next) {
    failed(x, next.error());
    co_return removed_rows_max;
  }
  if (next->commands.empty())
    co_return next->work();
  if (const auto done = co_await carry_out(x.id, next->commands); !done) {
    x.work.failed();
    has_failed_ = true;
    context_.note_error(std::string{to_string(done.error())});
  }
  co_return next->work();
}

actors::waiting<result<void>>
retention_runner::carry_out(group_id in,
                            const std::vector<command::any>& all) const {
  CO_TRY(done, co_await context_.call().propose(data_owner::group(in), all));
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (done[i].error != errc::none)
      co_return done[i].error;
    if (command::op_of(all[i]) != command::messages_hide::declared.code)
      options_.counters->add(counter::messages_removed, done[i].changed);
  }
  co_return result<void>{};
}

void retention_runner::failed(group& x, const storage::error& why) {
  x.work.failed();
  has_failed_ = true;
  context_.note_error("cannot read Raft group " + std::to_string(x.id));
  if (!passes(why.what))
    options_.fatal(why);
}

storage::retention_terms retention_runner::terms_of(group_id id) const {
  const auto& chosen = options_.config->retention;
  auto held_after = [&](std::chrono::nanoseconds wait) {
    return options_.cluster ? held_by_all(*options_.cluster->snapshot(), id,
                                          wait, context_.now() - started_)
                            : storage::index_max;
  };
  return {options_.ages->confirmed(),
          held_after(chosen.member_wait),
          policy_of(*options_.config),
          chosen.expire_on,
          held_after(std::min(chosen.member_wait, chosen.delete_wait)),
          storage::work_pace{chosen.rate}.removed_rows()};
}

} // namespace jindou::app
