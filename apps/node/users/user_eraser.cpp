#include "apps/node/users/user_eraser.hpp"

#include "apps/node/wiring/node_core.hpp"
#include "messages/metrics/counter.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

/// How often the jobs are read while there are none, and while there are some.
constexpr std::chrono::milliseconds idle_job_interval{250};
constexpr std::chrono::milliseconds busy_job_interval{50};

/// The interval of progress reports, and of retries after a failure.
constexpr std::chrono::seconds job_report_interval{1};

/// Each scan holds the journal of its group in memory.
constexpr std::ptrdiff_t user_scans_max = 8;

/// Jobs wait this long for each other after a group, so that they can share the
/// scan of the next one. A job with more to delete does not delay them further.
constexpr std::chrono::seconds shared_scan_wait{2};

/// A deleted message writes a tombstone with three indexes. So it counts as
/// this many rows of `retention.delete-rate`.
constexpr std::size_t rows_per_deletion = 4;

const std::optional<user_eraser::clock::duration> no_job_work;
const std::optional no_job_pause = user_eraser::clock::duration::zero();

/// Reading leaves a third of the time to WAL checkpoints and other threads.
auto pause_after_reading(user_eraser::clock::time_point began) {
  return (user_eraser::clock::now() - began) / 2;
}

} // namespace

void user_eraser::run(const std::stop_token& stop) {
  for (auto pause = turn(); loop_.idle_until(clock::now() + pause, stop);)
    pause = turn();
}

/// Runs one step of the next job that has work for this node. Returns the time
/// to wait before the next call.
user_eraser::clock::duration user_eraser::turn() {
  if (clock::now() >= refresh_at_)
    refresh();
  for (std::size_t n = 0; n < jobs_.size(); ++n) {
    const auto& job = jobs_[next_job_++ % jobs_.size()];
    auto& mine = work_[job.name];
    if (clock::now() < mine.retry_at)
      continue;
    auto pause = step(job, mine);
    if (!pause) {
      warn(job, to_string(pause.error()));
      mine.retry_at = clock::now() + job_report_interval;
    }
    if (!pause || *pause)
      return pause ? **pause : clock::duration::zero();
  }
  return jobs_.empty() ? idle_job_interval : busy_job_interval;
}

bool user_eraser::leads(group_id group) const {
  return options_.node.slots().cache_validity->leads(group);
}

void user_eraser::refresh() {
  refresh_at_ = clock::now() + busy_job_interval;
  std::uint64_t applied = 0;
  for (group_id group = 1; group <= options_.groups(); ++group)
    applied += options_.health->applied[group];
  if (jobs_.empty() && applied_sum_ == applied)
    return;
  auto values = read_values(running_erasure_prefix, 0);
  // A job that has ended meanwhile must not continue, so none does.
  if (!values) {
    jobs_.clear();
    applied_sum_.reset();
    return;
  }
  applied_sum_ = applied;
  jobs_ = erasure_jobs_in(*values);
  running_ = jobs_.size();
  std::erase_if(work_, [this](const auto& x) {
    return std::ranges::count(jobs_, x.first, &erasure_job::name) == 0;
  });
}

user_eraser::stepped user_eraser::step(const erasure_job& job,
                                       local_work& mine) {
  if (job.is_hiding() && mine.uid.empty()) {
    mine.uid = job.uid;
    erase_events(job, mine);
  }
  if (job.is_hiding())
    return hide(job, mine);
  mine.scanning.reset();
  if (job.is_leftover())
    return leads(job.home) ? write(job, job.removal()) : no_job_work;
  if (!job.confirmed.contains(options_.own_id))
    return confirm(job, mine);
  if (leads(job.home) && job.pending(options_.members()).empty())
    return finish(job);
  return no_job_work;
}

// -- hiding -------------------------------------------------------------------

user_eraser::stepped user_eraser::hide(const erasure_job& job,
                                       local_work& mine) {
  auto& current = mine.scanning;
  if (current
      && (!leads(current->group)
          || job.part_of(current->group).rounds != current->part.rounds))
    current.reset();
  if (current)
    return current->walks ? continue_scan(job, mine)
                          : begin_walk(job, *current);
  if (job.round(options_.groups()) == 0)
    return leads(job.home) ? write(job, job.end_of_hiding()) : no_job_work;
  auto ends_soon = [since = clock::now() - shared_scan_wait](const auto& x) {
    return x.second.scanning && x.second.scanning->shared_at > since;
  };
  if (std::ranges::any_of(work_, ends_soon))
    return no_job_work;
  for (group_id n = 0; n < options_.groups(); ++n) {
    group_ = (group_ % options_.groups()) + 1;
    if (leads(group_) && needs_scan(job, group_))
      return begin_scans(job, group_);
  }
  return no_job_work;
}

bool user_eraser::needs_scan(const erasure_job& job, group_id group) const {
  return job.is_hiding()
         && job.part_of(group).rounds < job.round(options_.groups());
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
        || options_.node.slots().cache_validity->has_read_lease(job.home);
    if (can_join && !work.scanning && needs_scan(job, group)) {
      jobs.push_back(&job);
      uids.push_back(job.uid);
    }
  }
  if (auto ready = prepare_scans(jobs, group); !ready)
    return ready.error();
  const auto finder
    = jobs.size() > 1
        ? std::make_shared<storage::user_finder>(store_, group, uids)
        : nullptr;
  for (const auto* job : jobs) {
    const auto part = job->part_of(group);
    work_[job->name].scanning.emplace(
      scan{group, part, {store_, group, job->uid, part.rounds == 0}, finder});
  }
  return no_job_pause;
}

result<void>
user_eraser::prepare_scans(const std::vector<const erasure_job*>& jobs,
                           group_id group) {
  // With an old copy of a job, this node could erase a new user of that uid.
  // The next turn reads the jobs again, before a scan proposes anything.
  data_owners owners{data_owner::group(group)};
  for (const auto* job : jobs)
    owners.push_back(data_owner::group(job->home));
  auto ready = loop_.run(loop_.call().catch_up(owners));
  refresh_at_ = {};
  for (const auto* job : jobs)
    if (ready && group == job->home) {
      auto call = loop_.call();
      const auto closed = call.expect<void>();
      options_.online.kick({.uid = job->uid}, closed.reply());
      ready = loop_.run(closed.one());
    }
  return ready ? loop_.run(save_applied(loop_.call(), store_, group)) : ready;
}

/// Runs a step of the shared finder, or passes its result to the job's walk.
user_eraser::stepped user_eraser::begin_walk(const erasure_job& job, scan& x) {
  if (x.finder && x.finder->busy()) {
    x.shared_at = clock::now();
    if (auto done = x.finder->step(); !done)
      warn(job, done.error().context);
    return std::optional{pause_after_reading(x.shared_at)};
  }
  auto walks = [](const auto& y) {
    return y.second.scanning && y.second.scanning->walks;
  };
  if (std::ranges::count_if(work_, walks) >= user_scans_max)
    return no_job_work;
  if (auto places = x.finder ? x.finder->places_of(job.uid) : std::nullopt)
    x.walk.restrict_to(*std::move(places));
  x.finder = nullptr;
  x.walks = true;
  return no_job_pause;
}

user_eraser::stepped user_eraser::continue_scan(const erasure_job& job,
                                                local_work& mine) {
  auto& x = *mine.scanning;
  if (!x.step && !x.walk.busy())
    return end_scan(job, mine);
  const auto began = clock::now();
  if (began >= x.reported + job_report_interval) {
    x.reported = began;
    if (x.part.counts != job.part_of(x.group).counts)
      return write(job, {job.progress(x.group, x.part)});
  }
  if (!x.step) {
    auto next = x.walk.step();
    if (!next) {
      warn(job, next.error().context);
      mine.scanning.reset();
      return errc::unavailable;
    }
    x.step = *std::move(next);
  }
  const auto after_reading = pause_after_reading(began);
  if (auto done = carry_out(x); !done)
    return done.error();
  const auto rate = std::max(options_.config->retention.delete_rate,
                             options_.config->retention.rate);
  const std::chrono::microseconds after_writing{
    std::exchange(x.step, {})->rows * rows_per_deletion * 1'000'000 / rate};
  return std::optional{std::max<clock::duration>(after_reading, after_writing)};
}

/// Removes from `x.step` what is applied, so that a retry does only the rest.
result<void> user_eraser::carry_out(scan& x) {
  const auto before = x.part.counts.messages;
  auto count = [&x](const auto& commands, const auto& results) {
    for (std::size_t i = 0; i < std::min(commands.size(), results.size()); ++i)
      x.part.count(commands[i], results[i]);
  };
  if (auto& commands = x.step->commands; !commands.empty()) {
    auto done = propose(x.group, commands);
    if (!done)
      return done.error();
    count(commands, *done);
    commands.clear();
  }
  options_.counters->add(counter::messages_deleted,
                         x.part.counts.messages - before);
  for (auto& all = x.step->changes; !all.empty(); all.pop_back()) {
    // The actor of the channel changes its flags and lists.
    auto done = loop_.run(
      loop_.call().ask_channel(channel_order{all.back().channel,
                                             event_type::channel_update,
                                             all.back().commands,
                                             {}}));
    if (!done)
      return done.error();
    count(all.back().commands, *done);
  }
  return {};
}

user_eraser::stepped user_eraser::end_scan(const erasure_job& job,
                                           local_work& mine) {
  const auto group = mine.scanning->group;
  auto part = mine.scanning->part;
  const auto changed = part.changed_in == ++part.rounds;
  // This command deletes nothing, but moves the deletion mark. Even a group
  // without rows of the user can have log entries with its data.
  const command::control_drop trim{std::string{running_erasure_prefix}};
  if (changed || part.rounds == 1)
    if (auto done = propose(group, {trim}); !done)
      return done.error();
  auto call = loop_.call();
  if (changed)
    call.note_change(data_owner::group(group));
  if (auto done = loop_.run(call.wait_until_visible()); !done)
    return done.error();
  auto res = write(job, {job.progress(group, part)});
  if (res)
    mine.scanning.reset();
  return res;
}

// -- erasing ------------------------------------------------------------------

user_eraser::stepped user_eraser::confirm(const erasure_job& job,
                                          local_work& mine) {
  if (mine.applied_ms == 0) {
    auto call = loop_.call();
    if (auto done = loop_.run(call.catch_up(call.data_groups())); !done)
      return done.error();
    mine.applied_ms = wall_clock_ms();
  }
  if (options_.health->erased_to_ms <= mine.applied_ms
      || options_.health->search_erased_to_ms <= mine.applied_ms)
    return no_job_work;
  if (options_.actions && !options_.actions->erase_user(job.key))
    return no_job_work;
  erase_events(job, mine); // Closing the user's connections has added some.
  return write(job, {job.confirmation(options_.own_id)});
}

void user_eraser::erase_events(const erasure_job& job,
                               const local_work& mine) const {
  options_.user_events->erase([&](std::string_view uid) {
    return mine.uid.empty() ? erasure_key(uid) == job.key : uid == mine.uid;
  });
}

user_eraser::stepped user_eraser::finish(const erasure_job& job) {
  auto results = read_values(finished_erasure_prefix, job.home);
  if (!results)
    return results.error();
  auto res = write(
    job, job.end(static_cast<std::uint64_t>(wall_clock_ms()), *results));
  if (res)
    spdlog::info("[user-erased] all nodes have erased the user with the hash "
                 "{}, including {} messages",
                 job.key, job.counts().messages);
  return res;
}

// -- the store ----------------------------------------------------------------

result<std::vector<named_value>>
user_eraser::read_values(std::string_view prefix, group_id group) {
  return loop_.run(loop_.call().read_local(
    fetch_named_values{std::string{prefix}, group, {}}));
}

result<actors::applied_list>
user_eraser::propose(group_id group,
                     const std::vector<command::any>& commands) {
  auto res
    = loop_.run(loop_.call().propose(data_owner::group(group), commands));
  // A group that is still at the first feature level rejects the commands of an
  // erasure with this error. The job must not pass over that group.
  auto rejected = [](const auto& x) { return x.error == errc::corrupt; };
  if (res && std::ranges::any_of(*res, rejected))
    return errc::unavailable;
  return res;
}

user_eraser::stepped
user_eraser::write(const erasure_job& job,
                   const std::vector<command::any>& commands) {
  refresh_at_ = {};
  if (auto done = propose(job.home, commands); !done)
    return done.error();
  return no_job_pause;
}

void user_eraser::warn(const erasure_job& job, std::string_view why) {
  if (clock::now() < warn_at_)
    return;
  warn_at_ = clock::now() + std::chrono::minutes{1};
  spdlog::warn("[user-erasure-delayed] a step of the erasure of the user with "
               "the hash {} has failed: {}. The node retries every second.",
               job.key, why);
}

} // namespace jindou::app
