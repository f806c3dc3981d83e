#include "apps/node/wiring/users/user_eraser.hpp"

#include "actors/basics/recording/upload_history.hpp"
#include "actors/chat/files/erased_files.hpp"
#include "actors/chat/files/hold_writes.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "apps/node/wiring/users/job_steps.hpp"
#include "apps/node/wiring/users/saved_state.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/metrics/counter.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace jindou::app {

namespace {

/// How often the jobs are read while there are none, and while there are some.
constexpr std::chrono::milliseconds idle_job_interval{250};
constexpr std::chrono::milliseconds busy_job_interval{50};

/// Each value lengthens the interval, because the applier must read it.
constexpr std::chrono::microseconds interval_per_job_value{100};

/// So many jobs run a step at the same time. The end of a hiding has a query
/// for each Raft group, and other work must wait behind those.
constexpr std::size_t job_steps_at_once = 16;

} // namespace

actors::waiting<void> user_eraser::run() {
  for (;;) {
    of_groups_.look();
    const auto next = co_await turn();
    co_await context_.sleep_until(next);
  }
}

/// Returns the time for the next call.
actors::waiting<user_eraser::clock::time_point> user_eraser::turn() {
  if (context_.now() >= refresh_at_) {
    co_await refresh();
    co_await advance_jobs();
  }
  if (jobs_.empty())
    co_return context_.now() + idle_job_interval;
  if (const auto next = co_await scanner_.step())
    co_return *next;
  if (scanner_.has_written())
    refresh_at_ = context_.now();
  co_return std::min(refresh_at_, context_.now() + busy_job_interval);
}

actors::waiting<void> user_eraser::refresh() {
  const auto applied
    = applied_sum_of(*options_.health, data_group_count(context_) + 1U);
  if (jobs_.empty() && applied_sum_ == applied)
    co_return;
  const auto values = co_await read_jobs();
  // A job that has ended meanwhile must not continue, so none does.
  jobs_.clear();
  applied_sum_.reset();
  if (!values)
    co_return;
  applied_sum_ = applied;
  refresh_at_ = context_.now() + busy_job_interval
                + (std::ssize(*values) * interval_per_job_value);
  for (auto& x : erasure_jobs_in(*values))
    jobs_.push_back(std::make_shared<const erasure_job>(std::move(x)));
  options_.health->user_erasures = jobs_.size();
  context_.set_backlog(jobs_.size());
  if (jobs_.empty())
    context_.note_success();
  failures_.forget_old();
  scanner_.set_jobs(jobs_);
  note_new_jobs();
}

/// One query for the values of many jobs would delay the applier's other work.
actors::waiting<result<std::vector<named_value>>> user_eraser::read_jobs() {
  if (jobs_.size() < running_erasures_max)
    co_return co_await read_values(running_erasure_prefix, 0);
  std::vector<named_value> res;
  for (group_id group = 1; group <= data_group_count(context_); ++group) {
    auto some = co_await read_values(running_erasure_prefix, group);
    if (some)
      std::ranges::move(*some, std::back_inserter(res));
    else if (!options_.health->damaged(group))
      co_return some.error();
  }
  co_return res;
}

void user_eraser::note_new_jobs() {
  auto before = std::exchange(work_, {});
  job_list fresh;
  for (const auto& job : jobs_) {
    auto& mine = work_[job->name] = std::move(before[job->name]);
    if (job->is_hiding() && mine.uid.empty()) {
      mine.uid = job->uid;
      fresh.push_back(job);
    }
  }
  erase_events(fresh);
}

// -- the steps after the scans ------------------------------------------------

user_eraser::due_jobs user_eraser::find_due_jobs() {
  const auto nodes = data_holders(options_.cluster.get(), options_.own_id);
  due_jobs res;
  for (const auto& job : jobs_) {
    if (failures_.delays(*job))
      continue;
    const auto is_mine = leads_group(context_, job->home);
    const auto is_hidden = !job->is_hiding() && !job->is_leftover();
    if (is_mine && (!is_hidden || !job->files_prefix.empty()))
      add_if_due(job, res);
    else if (is_hidden && !job->confirmed.contains(options_.own_id))
      res.unconfirmed.push_back(job);
    else if (is_mine && job->pending(nodes).empty())
      res.confirmed[job->home].push_back(job);
  }
  return res;
}

/// Shape: this node leads the home, and the job is not ready for its end.
void user_eraser::add_if_due(const erasure_job_ptr& job, due_jobs& to) {
  if (job->is_leftover()) {
    to.leftover.push_back(job);
  } else if (!job->is_hiding()) {
    // A forward can have read a hold just before it was revoked.
    auto& end = work_[job->name].forwards_end_at;
    end = end.value_or(context_.now() + actors::hold_write_time);
    if (context_.now() >= *end)
      to.with_files.push_back(job);
  } else if (job->round(data_group_count(context_)) == 0) {
    to.hidden.push_back(job);
  }
}

actors::waiting<void> user_eraser::advance_jobs() {
  const auto due = find_due_jobs();
  co_await run_for(due.hidden, &user_eraser::end_hiding);
  co_await run_for(due.leftover, &user_eraser::remove_leftover);
  co_await run_for(due.with_files, &user_eraser::scan_files_again);
  co_await confirm_erased(due.unconfirmed);
  for (const auto& [home, all] : due.confirmed)
    co_await end_jobs(home, all);
}

actors::waiting<void> user_eraser::run_for(const job_list& all, job_step step) {
  const auto run = [&](std::size_t i) { return (this->*step)(*all[i]); };
  const auto done
    = co_await run_in_waves(context_, all.size(), job_steps_at_once, run);
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (done[i])
      refresh_at_ = std::min(refresh_at_, context_.now());
    else
      failures_.note(*all[i], to_string(done[i].error()));
  }
}

void user_eraser::fail(const job_list& all, errc why) {
  for (const auto& job : all)
    failures_.note(*job, to_string(why));
}

user_eraser::outcome user_eraser::remove_leftover(const erasure_job& job) {
  return write_job_values(context_, job.home, job.removal());
}

// -- files --------------------------------------------------------------------

user_eraser::outcome user_eraser::end_hiding(const erasure_job& job) {
  auto call = context_.call();
  const auto prefix = files_prefix_of(job.uid);
  CO_TRY(found, co_await actors::revoke_files_of_user(call, prefix));
  options_.counters->add(counter::file_holds_revoked, found.changed_holds);
  co_return co_await write_job_values(context_, job.home,
                                      job.end_of_hiding(found.has_holds));
}

user_eraser::outcome user_eraser::scan_files_again(const erasure_job& job) {
  work_[job.name].forwards_end_at.reset();
  auto call = context_.call();
  CO_TRY(found, co_await actors::revoke_late_copies(call, job.files_prefix));
  options_.counters->add(counter::file_holds_revoked, found.changed_holds);
  if (found.changed_holds != 0)
    co_return result<void>{};
  co_return co_await write_job_values(context_, job.home,
                                      job.end_of_file_scans());
}

// -- erasing ------------------------------------------------------------------

/// Passes one barrier and one compaction for all jobs that have ended their
/// hiding.
user_eraser::outcome user_eraser::note_applied(const job_list& all) {
  // After the clock was set back, the old time would delay the job by as much.
  const auto lacks_time = [this](const erasure_job_ptr& job) {
    const auto ms = work_[job->name].applied_ms;
    return !job->is_hiding() && !job->is_leftover()
           && (ms == 0 || ms > wall_clock_ms());
  };
  if (std::ranges::none_of(all, lacks_time))
    co_return result<void>{};
  auto done
    = co_await save_all_applied(context_, *options_.store, *options_.health);
  for (const auto& job : jobs_)
    if (done && lacks_time(job))
      work_[job->name].applied_ms = wall_clock_ms();
  co_return done;
}

actors::waiting<void> user_eraser::confirm_erased(job_list all) {
  if (const auto done = co_await note_applied(all); !done)
    co_return fail(all, done.error());
  std::erase_if(all, [this](const auto& job) {
    return !has_erased_since(*options_.health, work_[job->name].applied_ms)
           || (options_.actions && !options_.actions->erase_user(job->key));
  });
  erase_events(all); // Closing the users' connections has added some.
  co_await run_for(all, &user_eraser::confirm);
}

user_eraser::outcome user_eraser::confirm(const erasure_job& job) {
  return write_job_values(context_, job.home,
                          {job.confirmation(options_.own_id)});
}

void user_eraser::erase_events(const job_list& all) {
  if (all.empty())
    return;
  std::set<std::string, std::less<>> uids;
  std::set<std::string> keys;
  for (const auto& job : all) {
    options_.user_events->note_erasure(job->key);
    if (const auto& uid = work_[job->name].uid; uid.empty())
      keys.insert(job->key);
    else
      uids.insert({uid, actors::transfers_name_of(uid)});
  }
  options_.user_events->erase([&](std::string_view uid) {
    return uids.contains(uid)
           || (!keys.empty() && keys.contains(erasure_key(uid)));
  });
}

actors::waiting<void> user_eraser::end_jobs(group_id home,
                                            const job_list& all) {
  const auto results = co_await read_values(finished_erasure_prefix, home);
  if (!results)
    co_return fail(all, results.error());
  if (auto drops = room_for_results(*results, all.size()); !drops.empty())
    if (const auto done
        = co_await write_job_values(context_, home, std::move(drops));
        !done)
      co_return fail(all, done.error());
  co_await run_for(all, &user_eraser::end_job);
}

user_eraser::outcome user_eraser::end_job(const erasure_job& job) {
  const auto now = static_cast<std::uint64_t>(context_.node().cluster_ms());
  auto res = co_await write_job_values(context_, job.home, job.end(now));
  if (res)
    spdlog::info("[user-erased] all nodes have erased the user with the hash "
                 "{}, including {} messages",
                 job.key, job.counts().messages);
  co_return res;
}

actors::waiting<result<std::vector<named_value>>>
user_eraser::read_values(std::string_view prefix, group_id group) {
  const fetch_named_values query{std::string{prefix}, group, {}};
  co_return co_await context_.call().read_local(query);
}

} // namespace jindou::app
