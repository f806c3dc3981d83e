#include "apps/node/wiring/users/group_eraser.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/chat/files/hold_writes.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "apps/node/wiring/users/saved_state.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/raft/cache_validity.hpp"
#include "storage/chat/groups/group_removal.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::app {

namespace {

/// How often the jobs are read. Each job lengthens the interval, because the
/// applier must read its values.
constexpr std::chrono::milliseconds group_job_interval{100};
constexpr std::chrono::microseconds interval_per_group_job{200};

/// No step of a scan enters a log later than this after its node has found that
/// it still has the job. The next leader waits that long, and for the drift of
/// the clocks.
constexpr std::chrono::milliseconds group_step_write_time{3'000};
constexpr auto old_group_steps_wait = group_step_write_time * 5 / 4;

/// So many groups propose the end of their hiding at the same time.
constexpr std::size_t ended_groups_at_once = 64;

} // namespace

void group_eraser::look() {
  if (works_ || context_.now() < refresh_at_)
    return;
  const auto applied
    = applied_sum_of(*options_.health, context_.node().slots().groups.size());
  if (std::exchange(applied_sum_, applied) == applied)
    return;
  works_ = true;
  context_.start(work());
}

/// Runs until there is no job.
actors::waiting<void> group_eraser::work() {
  for (;;) {
    auto done = co_await refresh();
    if (done && jobs_.empty())
      break;
    job_list batch;
    std::ranges::copy_if(jobs_, std::back_inserter(batch),
                         [this](const auto& x) { return is_mine(x); });
    if (!batch.empty() && !std::exchange(hides_, true))
      context_.start(hide(std::move(batch)));
    if (done)
      done = co_await note_applied();
    if (done)
      done = co_await confirm_and_end();
    if (!done)
      co_await pause_after_failure(to_string(done.error()));
    co_await context_.sleep_until(refresh_at_);
  }
  applied_ms_.clear();
  works_ = false;
}

group_eraser::outcome group_eraser::refresh() {
  const fetch_named_values query{std::string{group_erasure_prefix}, 0, {}};
  CO_TRY(values, co_await context_.call().read_local(query));
  jobs_ = erasure_jobs_in(values, group_erasure_prefix);
  hiding_.clear();
  for (const auto& x : jobs_)
    if (x.is_hiding())
      hiding_.insert(x.name);
  options_.health->group_erasures = jobs_.size();
  refresh_at_ = context_.now() + group_job_interval
                + (std::ssize(jobs_) * interval_per_group_job);
  co_return result<void>{};
}

/// After its hiding, a job would delete the data of a new group with that id.
bool group_eraser::is_mine(const erasure_job& x) const {
  return hiding_.contains(x.name)
         && context_.node().slots().cache_validity->leads(x.home);
}

// -- hiding -------------------------------------------------------------------

actors::waiting<void> group_eraser::hide(job_list batch) {
  actors::node_call call = context_.call();
  data_owners homes;
  for (const auto& x : batch)
    homes.push_back(data_owner::group(x.home));
  // A new leader may not have applied yet that its predecessor has ended a job.
  auto done = co_await call.catch_up(homes);
  if (done)
    done = co_await refresh();
  const auto old_steps_end_at = context_.now() + old_group_steps_wait;
  for (std::uint32_t round = 1; done && round <= erasure_rounds_max; ++round) {
    const auto has_found = co_await run_round(batch, round == 1);
    if (!has_found && round >= erasure_rounds_min)
      break;
  }
  if (done && call.in_cluster()) {
    // A late step of an earlier leader must not reach the next group.
    co_await context_.sleep_until(old_steps_end_at);
    auto later = context_.call();
    done = co_await actors::settle_logs(later);
  }
  if (done)
    done = co_await end_hiding(batch);
  if (done)
    done = co_await refresh();
  if (!done)
    co_await pause_after_failure(to_string(done.error()));
  hides_ = false;
}

/// Returns true if the round may have deleted something. Removes the jobs from
/// `batch` that another node has taken over.
actors::waiting<bool> group_eraser::run_round(job_list& batch, bool is_first) {
  auto res = false;
  for (group_id group = 1; group < context_.node().slots().groups.size();) {
    std::erase_if(batch, [this](const auto& x) { return !is_mine(x); });
    if (batch.empty())
      break;
    const auto found = co_await scan(batch, group, is_first);
    res = res || !found || *found;
    if (found)
      ++group;
    else if (found.error() != errc::not_leader)
      co_await pause_after_failure(to_string(found.error()));
  }
  co_return res;
}

/// Returns true if it has deleted something.
actors::waiting<result<bool>>
group_eraser::scan(const job_list& batch, group_id group, bool is_first) {
  auto done = co_await context_.call().catch_up(data_owner::group(group));
  if (done)
    done = co_await save_applied(context_, *options_.store, group);
  std::vector<std::string> ids(batch.size());
  std::ranges::transform(batch, ids.begin(), &erasure_job::uid);
  storage::group_removal walk{*options_.store, group, ids, is_first};
  auto res = false;
  while (done && walk.busy()) {
    auto call = context_.call().next_call(boot_clock_ms()
                                          + group_step_write_time.count());
    if (!std::ranges::all_of(batch, [this](auto& x) { return is_mine(x); }))
      co_return errc::not_leader;
    const auto began = context_.now();
    const auto step = walk.step();
    if (!step)
      co_return errc::unavailable;
    const auto pause = pause_after(*step, context_.now() - began, options_);
    res = res || step->rows != 0;
    done = co_await carry_out(call, *step, group);
    co_await context_.sleep_for(pause);
    if (done && context_.now() >= refresh_at_)
      done = co_await refresh();
  }
  if (!done)
    co_return done.error() == errc::not_leader ? errc::unavailable
                                               : done.error();
  co_return res;
}

group_eraser::outcome group_eraser::carry_out(actors::node_call& call,
                                              const storage::removal_step& x,
                                              group_id group) {
  if (!x.commands.empty()) {
    const auto done
      = co_await call.propose(data_owner::group(group), x.commands);
    CO_TRY(actors::first_error(done));
    erasure_part part;
    for (std::size_t i = 0; i < x.commands.size(); ++i)
      part.count(x.commands[i], (*done)[i]);
    options_.counters->add(counter::messages_deleted, part.counts.messages);
  }
  for (const auto& one : x.changes) {
    channel_order order{
      one.channel, event_type::channel_update, one.commands, {}};
    const auto done = co_await call.ask_channel(std::move(order));
    CO_TRY(actors::first_error(done));
  }
  co_return result<void>{};
}

/// The replicas reject the command of a job that has already ended.
group_eraser::outcome group_eraser::end_hiding(const job_list& batch) {
  for (std::span left{batch}; !left.empty();) {
    const auto some = left.first(std::min(left.size(), ended_groups_at_once));
    left = left.subspan(some.size());
    auto call = context_.call();
    std::vector<actors::waiting<result<actors::applied_list>>> sent;
    sent.reserve(some.size());
    for (const auto& x : some) {
      const channel_key group{channel_type::group, x.uid};
      channel_order order{group, event_type::channel_update, {}, {}};
      order.commands.emplace_back(command::group_erase_end{group, x.started});
      sent.push_back(call.ask_channel(std::move(order)));
    }
    for (auto& one : sent)
      CO_TRY(co_await std::move(one));
  }
  context_.note_success();
  co_return result<void>{};
}

// -- erasing ------------------------------------------------------------------

/// Passes one barrier for all jobs that have ended their hiding meanwhile.
group_eraser::outcome group_eraser::note_applied() {
  std::map<std::string, std::int64_t> known;
  std::vector<std::string> fresh;
  for (const auto& x : jobs_) {
    // After the clock was set back, the old time would delay the job.
    if (const auto i = applied_ms_.find(x.name);
        i != applied_ms_.end() && i->second <= wall_clock_ms())
      known.insert(*i);
    else if (!x.is_hiding() && !x.is_leftover())
      fresh.push_back(x.name);
  }
  applied_ms_ = std::move(known);
  if (fresh.empty())
    co_return result<void>{};
  CO_TRY(
    co_await save_all_applied(context_, *options_.store, *options_.health));
  for (auto& name : fresh)
    applied_ms_.emplace(std::move(name), wall_clock_ms());
  co_return result<void>{};
}

group_eraser::outcome group_eraser::confirm_and_end() {
  const auto nodes = data_holders(options_.cluster.get(), options_.own_id);
  actors::proposal_list commands;
  std::size_t ended = 0;
  for (const auto& x : jobs_) {
    const auto home = data_owner::group(x.home);
    const auto applied = applied_ms_.find(x.name);
    if (applied != applied_ms_.end() && !x.confirmed.contains(options_.own_id)
        && has_erased_since(*options_.health, applied->second))
      commands.add(home, x.confirmation(options_.own_id));
    const auto is_done = x.totals && x.pending(nodes).empty();
    if ((!is_done && !x.is_leftover())
        || !context_.node().slots().cache_validity->leads(x.home))
      continue;
    ended += static_cast<std::size_t>(is_done);
    for (const auto& one : x.removal())
      commands.add(home, one);
  }
  if (commands.size() == 0)
    co_return result<void>{};
  auto call = context_.call();
  auto res
    = actors::first_error(co_await call.propose_all(std::move(commands)));
  if (res && ended != 0)
    spdlog::info("[groups-erased] all nodes have erased {} groups", ended);
  co_return res;
}

actors::waiting<void> group_eraser::pause_after_failure(std::string_view why) {
  context_.note_error(std::string{why});
  options_.health->erasure_failed_at_ms = actors::steady_ms();
  if (context_.now() >= warn_at_) {
    warn_at_ = context_.now() + std::chrono::minutes{1};
    spdlog::warn("[group-erasure-delayed] a step of the erasure of groups has "
                 "failed: {}. The node retries every second.",
                 why);
  }
  co_await context_.sleep_for(std::chrono::seconds{1});
}

} // namespace jindou::app
