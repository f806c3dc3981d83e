// The part of `user_eraser` that scans the groups and hides the data.

#include "actors/node_api/groups/succession.hpp"
#include "actors/node_api/history/quote_removal.hpp"
#include "apps/node/users/saved_state.hpp"
#include "apps/node/users/user_eraser.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

/// Each scan holds the journal of its group in memory.
constexpr std::ptrdiff_t user_scans_max = 8;

/// Jobs wait this long for each other after a group, so that they can share the
/// scan of the next one. A job with more to delete does not delay them further.
constexpr std::chrono::seconds shared_scan_wait{2};

} // namespace

user_eraser::stepped user_eraser::hide(const erasure_job& job,
                                       local_work& mine) {
  auto& current = mine.scanning;
  if (current && (!leads(current->group) || !current->is_current(job)))
    current.reset();
  if (current && !current->walk)
    co_return co_await end_scans(current->group);
  if (current && current->walks)
    co_return co_await continue_scan(job, mine);
  if (current)
    co_return begin_walk(job, *current);
  if (job.round(groups()) == 0 && !leads(job.home))
    co_return no_job_work;
  if (job.round(groups()) == 0)
    co_return co_await end_hiding(job);
  co_return co_await begin_next_group(job);
}

user_eraser::stepped user_eraser::begin_next_group(const erasure_job& job) {
  auto ends_soon = [since = context_.now() - shared_scan_wait](const auto& x) {
    return x.second.scanning && x.second.scanning->shared_at > since;
  };
  if (std::ranges::any_of(work_, ends_soon))
    co_return no_job_work;
  for (group_id n = 0; n < groups(); ++n) {
    group_ = (group_ % groups()) + 1;
    if (leads(group_) && needs_scan(job, group_))
      co_return co_await begin_scans(job, group_);
  }
  co_return no_job_work;
}

bool user_eraser::needs_scan(const erasure_job& job, group_id group) const {
  return job.is_hiding() && job.part_of(group).rounds < job.round(groups());
}

/// Begins the scan of a group for `first` and the other jobs that need it.
user_eraser::stepped user_eraser::begin_scans(const erasure_job& first,
                                              group_id group) {
  std::vector<const erasure_job*> jobs;
  std::vector<std::string> uids;
  for (const auto& job : jobs_) {
    const auto& work = work_[job.name];
    // A job whose home has no leader would make the barrier of all jobs fail.
    const auto can_join
      = &job == &first
        || context_.node().slots().cache_validity->has_read_lease(job.home);
    if (can_join && !work.scanning && needs_scan(job, group)) {
      jobs.push_back(&job);
      uids.push_back(job.uid);
    }
  }
  if (auto ready = co_await prepare_scans(jobs, group); !ready)
    co_return ready.error();
  const auto now = context_.now();
  const auto finder
    = jobs.size() > 1
        ? std::make_shared<storage::user_finder>(*options_.store, group, uids)
        : nullptr;
  for (const auto* job : jobs) {
    const auto part = job->part_of(group);
    storage::user_removal walk{*options_.store, group, job->uid,
                               part.rounds == 0};
    walk.keep(job->kept, job->started);
    work_[job->name].scanning.emplace(
      scan{group, part, std::move(walk), finder, now, now});
  }
  co_return no_job_pause;
}

actors::waiting<result<void>>
user_eraser::prepare_scans(const std::vector<const erasure_job*>& jobs,
                           group_id group) {
  // With an old copy of a job, this node could erase a new user of that uid.
  // The next turn reads the jobs again, before a scan proposes anything.
  data_owners owners{data_owner::group(group)};
  for (const auto* job : jobs)
    owners.push_back(data_owner::group(job->home));
  auto ready = co_await context_.call().catch_up(owners);
  refresh_at_ = {};
  for (const auto* job : jobs)
    if (ready && group == job->home) {
      auto call = context_.call();
      const auto closed = call.expect<void>();
      options_.online.kick({.uid = job->uid}, closed.reply());
      ready = co_await closed.one();
    }
  if (!ready)
    co_return ready;
  co_return co_await save_applied(context_, *options_.store, group);
}

/// Runs a step of the shared finder, or passes its result to the job's walk.
user_eraser::step_result user_eraser::begin_walk(const erasure_job& job,
                                                 scan& x) {
  if (x.finder && x.finder->busy()) {
    x.shared_at = context_.now();
    if (auto done = x.finder->step(); !done)
      warn(job, done.error().context);
    return std::optional{
      pause_after({}, context_.now() - x.shared_at, options_)};
  }
  auto walks = [](const auto& y) {
    return y.second.scanning && y.second.scanning->walks;
  };
  if (std::ranges::count_if(work_, walks) >= user_scans_max)
    return no_job_work;
  if (auto places = x.finder ? x.finder->places_of(job.uid) : std::nullopt)
    x.walk->restrict_to(*std::move(places));
  x.finder = nullptr;
  x.walks = true;
  return no_job_pause;
}

user_eraser::stepped user_eraser::continue_scan(const erasure_job& job,
                                                local_work& mine) {
  auto& x = *mine.scanning;
  if (!x.step && !x.walk->busy()) {
    x.walk.reset();
    x.walks = false;
    co_return no_job_pause;
  }
  const auto began = context_.now();
  if (began >= x.reported + job_report_interval) {
    x.reported = began;
    if (x.part.counts != job.part_of(x.group).counts)
      co_return co_await write_one(job, job.progress(x.group, x.part));
  }
  if (!x.step) {
    auto next = x.walk->step();
    if (!next) {
      warn(job, next.error().context);
      mine.scanning.reset();
      co_return errc::unavailable;
    }
    x.step = *std::move(next);
  }
  const auto pause = pause_after(*x.step, context_.now() - began, options_);
  if (auto done = co_await carry_out(x); !done)
    co_return done.error();
  x.step.reset();
  co_return std::optional{pause};
}

/// Removes from `x.step` what is applied, so that a retry does only the rest.
actors::waiting<result<void>> user_eraser::carry_out(scan& x) {
  const auto before = x.part.counts.messages;
  auto count = [&x](const auto& commands, const auto& results) {
    for (std::size_t i = 0; i < std::min(commands.size(), results.size()); ++i)
      x.part.count(commands[i], results[i]);
  };
  // This comes first, because the commands can delete the role of the owner.
  for (const auto& one : x.step->changes) {
    auto call = context_.call();
    if (auto chosen
        = co_await actors::prepare_succession(call, one.channel, one.commands);
        !chosen)
      co_return chosen;
  }
  if (auto& commands = x.step->commands; !commands.empty()) {
    auto done = co_await propose(x.group, commands);
    if (!done)
      co_return done.error();
    count(commands, *done);
    commands.clear();
  }
  options_.counters->add(counter::messages_deleted,
                         x.part.counts.messages - before);
  for (auto& all = x.step->changes; !all.empty(); all.pop_back()) {
    // The actor of the channel changes its flags and lists.
    channel_order order{
      all.back().channel, event_type::channel_update, all.back().commands, {}};
    auto done = co_await context_.call().ask_channel(std::move(order));
    if (!done)
      co_return done.error();
    count(all.back().commands, *done);
  }
  co_return result<void>{};
}

/// Ends the round of all jobs that have walked through a group. Together, they
/// wait for as few disk flushes as one job.
user_eraser::stepped user_eraser::end_scans(group_id group) {
  const auto now = context_.now();
  auto ends_soon = [&](const auto& x) {
    const auto& other = x.second.scanning;
    return other && other->walk && other->group == group
           && other->shared_at + shared_scan_wait > now;
  };
  if (std::ranges::any_of(work_, ends_soon))
    co_return no_job_work;
  // The user's texts are hidden only when no reply quotes them.
  const auto left = co_await actors::remove_some_quotes(context_.call(), group);
  if (!left)
    co_return left.error();
  if (*left != 0)
    co_return no_job_work;
  std::vector<const erasure_job*> jobs;
  for (const auto& job : jobs_) {
    const auto& work = work_[job.name];
    if (const auto& x = work.scanning; x && !x->walk && x->group == group
                                       && x->is_current(job)
                                       && now >= work.retry_at)
      jobs.push_back(&job);
  }
  if (auto done = co_await publish_changes(jobs, group); !done)
    co_return done.error();
  co_await save_rounds(jobs);
  co_return no_job_pause;
}

actors::waiting<result<void>>
user_eraser::publish_changes(const std::vector<const erasure_job*>& jobs,
                             group_id group) {
  auto changed = false;
  auto first_round = false;
  for (const auto* job : jobs) {
    const auto& part = work_[job->name].scanning->part;
    changed = changed || part.changed_in == part.rounds + 1;
    first_round = first_round || part.rounds == 0;
  }
  // Even a group without rows of the user can have log entries with its data.
  const std::vector trim{storage::trim_request()};
  if (changed || first_round)
    if (auto done = co_await propose(group, trim); !done)
      co_return done.error();
  auto call = context_.call();
  if (changed)
    call.note_change(data_owner::group(group));
  co_return co_await call.wait_until_visible();
}

/// All proposals are sent before the first wait. Each can fail alone.
actors::waiting<void>
user_eraser::save_rounds(const std::vector<const erasure_job*>& jobs) {
  refresh_at_ = {};
  auto call = context_.call();
  std::vector<actors::waiting<result<actors::applied_list>>> sent;
  sent.reserve(jobs.size());
  for (const auto* job : jobs) {
    const auto& x = *work_[job->name].scanning;
    auto part = x.part;
    ++part.rounds;
    sent.push_back(call.propose(data_owner::group(job->home),
                                {job->progress(x.group, part)}));
  }
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    if (auto done = actors::first_error(co_await std::move(sent[i])))
      work_[jobs[i]->name].scanning.reset();
    else
      retry_later(*jobs[i], done.error());
  }
}

} // namespace jindou::app
