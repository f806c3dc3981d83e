#include "apps/node/users/user_eraser.hpp"

#include "actors/basics/recording/upload_history.hpp"
#include "actors/node_api/files/erased_files.hpp"
#include "actors/node_api/files/hold_writes.hpp"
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
    if (!pause)
      retry_later(job, pause.error());
    if (!pause || *pause)
      return pause ? **pause : clock::duration::zero();
  }
  return jobs_.empty() ? idle_job_interval : busy_job_interval;
}

void user_eraser::retry_later(const erasure_job& job, errc why) {
  warn(job, to_string(why));
  work_[job.name].retry_at = clock::now() + job_report_interval;
}

bool user_eraser::leads(group_id group) const {
  return options_.node.slots().cache_validity->leads(group);
}

void user_eraser::refresh() {
  refresh_at_
    = clock::now() + busy_job_interval + (std::ssize(jobs_) * interval_per_job);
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
  if (!job.files_prefix.empty() && leads(job.home))
    return scan_files_again(job, mine);
  if (!job.confirmed.contains(options_.own_id))
    return confirm(job, mine);
  if (leads(job.home) && job.files_prefix.empty()
      && job.pending(options_.members()).empty())
    return finish(job);
  return no_job_work;
}

// -- files --------------------------------------------------------------------

user_eraser::stepped user_eraser::end_hiding(const erasure_job& job) {
  auto call = loop_.call();
  const auto found
    = loop_.run(actors::revoke_files_of_user(call, files_prefix_of(job.uid)));
  if (!found)
    return found.error();
  options_.counters->add(counter::file_holds_revoked, found->changed_holds);
  return write(job, job.end_of_hiding(found->has_holds));
}

/// A forward can have read a hold just before it was revoked.
user_eraser::stepped user_eraser::scan_files_again(const erasure_job& job,
                                                   local_work& mine) {
  const auto now = clock::now();
  mine.forwards_end_at
    = mine.forwards_end_at.value_or(now + actors::hold_write_time);
  if (now < *mine.forwards_end_at)
    return no_job_work;
  mine.forwards_end_at.reset();
  auto call = loop_.call();
  const auto found
    = loop_.run(actors::revoke_late_copies(call, job.files_prefix));
  if (!found)
    return found.error();
  options_.counters->add(counter::file_holds_revoked, found->changed_holds);
  return found->changed_holds == 0 ? write(job, job.end_of_file_scans())
                                   : no_job_pause;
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
  const auto of_transfers = actors::transfers_name_of(mine.uid);
  options_.user_events->erase([&](std::string_view uid) {
    return mine.uid.empty() ? erasure_key(uid) == job.key
                            : uid == mine.uid || uid == of_transfers;
  });
}

user_eraser::stepped user_eraser::finish(const erasure_job& job) {
  auto results = read_values(finished_erasure_prefix, job.home);
  if (!results)
    return results.error();
  auto res
    = write(job, job.end(static_cast<std::uint64_t>(options_.node.cluster_ms()),
                         *results));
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
