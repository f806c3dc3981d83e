#include "apps/node/users/user_eraser.hpp"

#include "actors/basics/recording/upload_history.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/node_api/files/erased_files.hpp"
#include "actors/node_api/files/hold_writes.hpp"
#include "apps/node/users/saved_state.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/metrics/counter.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

/// How often the jobs are read while there are none, and while there are some.
constexpr std::chrono::milliseconds idle_job_interval{250};
constexpr std::chrono::milliseconds busy_job_interval{50};

/// Each job lengthens the interval, because the applier must read its values.
constexpr std::chrono::milliseconds interval_per_job{3};

} // namespace

actors::waiting<void> user_eraser::run() {
  for (;;) {
    of_groups_.look();
    const auto pause = co_await turn();
    co_await context_.sleep_for(pause);
  }
}

/// Runs one step of the next job that has work for this node. Returns the time
/// to wait before the next call.
actors::waiting<user_eraser::clock::duration> user_eraser::turn() {
  if (context_.now() >= refresh_at_)
    co_await refresh();
  for (std::size_t n = 0; n < jobs_.size(); ++n) {
    const auto& job = jobs_[next_job_++ % jobs_.size()];
    auto& mine = work_[job.name];
    if (context_.now() < mine.retry_at)
      continue;
    auto pause = co_await step(job, mine);
    if (!pause)
      retry_later(job, pause.error());
    if (!pause || *pause)
      co_return pause ? **pause : clock::duration::zero();
  }
  co_return jobs_.empty() ? idle_job_interval : busy_job_interval;
}

void user_eraser::retry_later(const erasure_job& job, errc why) {
  warn(job, to_string(why));
  work_[job.name].retry_at = context_.now() + job_report_interval;
}

/// The data groups are numbered from 1 to this.
group_id user_eraser::groups() const {
  return static_cast<group_id>(context_.node().slots().groups.size() - 1);
}

bool user_eraser::leads(group_id group) const {
  return context_.node().slots().cache_validity->leads(group);
}

actors::waiting<void> user_eraser::refresh() {
  refresh_at_ = context_.now() + busy_job_interval
                + (std::ssize(jobs_) * interval_per_job);
  const auto applied = applied_sum_of(*options_.health, groups() + 1U);
  if (jobs_.empty() && applied_sum_ == applied)
    co_return;
  auto values = co_await read_values(running_erasure_prefix, 0);
  // A job that has ended meanwhile must not continue, so none does.
  if (!values) {
    jobs_.clear();
    applied_sum_.reset();
    co_return;
  }
  applied_sum_ = applied;
  jobs_ = erasure_jobs_in(*values);
  options_.health->user_erasures = jobs_.size();
  context_.set_backlog(jobs_.size());
  if (jobs_.empty())
    context_.note_success();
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
    co_return co_await hide(job, mine);
  mine.scanning.reset();
  if (job.is_leftover() && !leads(job.home))
    co_return no_job_work;
  if (job.is_leftover())
    co_return co_await write(job, job.removal());
  if (!job.files_prefix.empty() && leads(job.home))
    co_return co_await scan_files_again(job, mine);
  if (!job.confirmed.contains(options_.own_id))
    co_return co_await confirm(job, mine);
  if (leads(job.home) && job.files_prefix.empty()
      && job.pending(data_holders(options_.cluster.get(), options_.own_id))
           .empty())
    co_return co_await end_job(job);
  co_return no_job_work;
}

// -- files --------------------------------------------------------------------

user_eraser::stepped user_eraser::end_hiding(const erasure_job& job) {
  auto call = context_.call();
  const auto prefix = files_prefix_of(job.uid);
  const auto found = co_await actors::revoke_files_of_user(call, prefix);
  if (!found)
    co_return found.error();
  options_.counters->add(counter::file_holds_revoked, found->changed_holds);
  co_return co_await write(job, job.end_of_hiding(found->has_holds));
}

/// A forward can have read a hold just before it was revoked.
user_eraser::stepped user_eraser::scan_files_again(const erasure_job& job,
                                                   local_work& mine) {
  const auto now = context_.now();
  mine.forwards_end_at
    = mine.forwards_end_at.value_or(now + actors::hold_write_time);
  if (now < *mine.forwards_end_at)
    co_return no_job_work;
  mine.forwards_end_at.reset();
  auto call = context_.call();
  const auto found
    = co_await actors::revoke_late_copies(call, job.files_prefix);
  if (!found)
    co_return found.error();
  options_.counters->add(counter::file_holds_revoked, found->changed_holds);
  if (found->changed_holds != 0)
    co_return no_job_pause;
  co_return co_await write(job, job.end_of_file_scans());
}

// -- erasing ------------------------------------------------------------------

/// Passes one barrier and one compaction for all jobs that have ended their
/// hiding.
actors::waiting<result<void>> user_eraser::note_applied() {
  auto done
    = co_await save_all_applied(context_, *options_.store, *options_.health);
  if (!done)
    co_return done;
  const auto now = wall_clock_ms();
  for (const auto& job : jobs_)
    if (auto& ms = work_[job.name].applied_ms;
        !job.is_hiding() && !job.is_leftover() && (ms == 0 || ms > now))
      ms = now;
  co_return done;
}

user_eraser::stepped user_eraser::confirm(const erasure_job& job,
                                          local_work& mine) {
  // After the clock was set back, the old time would delay the job by as much.
  if (mine.applied_ms == 0 || mine.applied_ms > wall_clock_ms())
    if (auto done = co_await note_applied(); !done)
      co_return done.error();
  if (!has_erased_since(*options_.health, mine.applied_ms))
    co_return no_job_work;
  if (options_.actions && !options_.actions->erase_user(job.key))
    co_return no_job_work;
  erase_events(job, mine); // Closing the user's connections has added some.
  co_return co_await write_one(job, job.confirmation(options_.own_id));
}

void user_eraser::erase_events(const erasure_job& job,
                               const local_work& mine) const {
  const auto of_transfers = actors::transfers_name_of(mine.uid);
  options_.user_events->note_erasure(job.key);
  options_.user_events->erase([&](std::string_view uid) {
    return mine.uid.empty() ? erasure_key(uid) == job.key
                            : uid == mine.uid || uid == of_transfers;
  });
}

user_eraser::stepped user_eraser::end_job(const erasure_job& job) {
  auto results = co_await read_values(finished_erasure_prefix, job.home);
  if (!results)
    co_return results.error();
  auto res = co_await write(
    job, job.end(static_cast<std::uint64_t>(context_.node().cluster_ms()),
                 *results));
  if (res)
    spdlog::info("[user-erased] all nodes have erased the user with the hash "
                 "{}, including {} messages",
                 job.key, job.counts().messages);
  co_return res;
}

// -- the store ----------------------------------------------------------------

actors::waiting<result<std::vector<named_value>>>
user_eraser::read_values(std::string_view prefix, group_id group) {
  const fetch_named_values query{std::string{prefix}, group, {}};
  co_return co_await context_.call().read_local(query);
}

actors::waiting<result<actors::applied_list>>
user_eraser::propose(group_id group,
                     const std::vector<command::any>& commands) {
  co_return co_await context_.call().propose(data_owner::group(group),
                                             commands);
}

user_eraser::stepped user_eraser::write(const erasure_job& job,
                                        std::vector<command::any> commands) {
  refresh_at_ = {};
  if (auto done = co_await propose(job.home, commands); !done)
    co_return done.error();
  context_.note_success();
  co_return no_job_pause;
}

user_eraser::stepped user_eraser::write_one(const erasure_job& job,
                                            command::any what) {
  return write(job, {std::move(what)});
}

void user_eraser::warn(const erasure_job& job, std::string_view why) {
  context_.note_error(std::string{why});
  options_.health->erasure_failed_at_ms = actors::steady_ms();
  if (context_.now() < warn_at_)
    return;
  warn_at_ = context_.now() + std::chrono::minutes{1};
  spdlog::warn("[user-erasure-delayed] a step of the erasure of the user with "
               "the hash {} has failed: {}. The node retries every second.",
               job.key, why);
}

} // namespace jindou::app
