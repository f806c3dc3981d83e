#include "apps/node/wiring/users/user_scanner.hpp"

#include "apps/node/wiring/users/job_steps.hpp"
#include "apps/node/wiring/users/saved_state.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::app {

namespace {

/// A restart or a new leader repeats the scans of at most this time.
constexpr std::chrono::seconds rounds_save_interval{10};

/// So many jobs store their progress at the same time.
constexpr std::size_t saved_rounds_at_once = 64;

/// If a finder fails, only so many of its jobs read the group on their own.
constexpr std::size_t own_scans_max = 64;

} // namespace

user_scanner::user_scanner(actors::service_context& context,
                           const erasure_options& options,
                           job_failures& failures)
    : context_(context),
      options_(options),
      failures_(failures),
      rounds_(data_group_count(context)) {
  // nop
}

void user_scanner::set_jobs(const job_list& all) {
  rounds_.set_jobs(all);
  has_written_ = false;
  walks_.drop_obsolete();
  std::erase_if(scanned_, [this](auto& x) { return !rounds_.find(x->name); });
  if (scanned_.empty())
    finder_.reset();
}

actors::waiting<std::optional<user_scanner::clock::time_point>>
user_scanner::step() {
  auto has_worked = false;
  if (!finder_ && !walks_.delays_scans())
    has_worked = co_await begin_next_scan();
  if (finder_ && context_.now() >= read_at_)
    continue_scan();
  auto res = co_await walks_.remove_some();
  const auto has_ended = co_await walks_.end_finished();
  if (has_ended || (!finder_ && !res) || context_.now() >= save_all_at_)
    co_await save_rounds();
  if (finder_)
    co_return std::min(read_at_, res.value_or(read_at_));
  co_return has_worked || has_ended ? context_.now() : res;
}

// -- scanning -----------------------------------------------------------------

/// A job whose home has no leader would make the barrier of all jobs fail. So
/// it tries that only alone.
user_scanner::job_list user_scanner::jobs_for(group_id group) const {
  auto res = rounds_.jobs_for(group);
  std::erase_if(res, [this](const auto& x) {
    return walks_.has(*x) || failures_.delays(*x);
  });
  const auto others = std::ranges::stable_partition(res, [this](const auto& x) {
    return context_.node().slots().cache_validity->has_read_lease(x->home);
  });
  const auto count = std::max<std::size_t>(res.size() - others.size(), 1);
  res.resize(std::min(res.size(), count));
  return res;
}

/// Returns false if no group needs a scan.
actors::waiting<bool> user_scanner::begin_next_scan() {
  const auto groups = data_group_count(context_);
  for (group_id n = 0; n < groups && scanned_.empty(); ++n) {
    group_ = (group_ % groups) + 1;
    if (leads_group(context_, group_) && context_.now() >= retry_at_[group_])
      scanned_ = jobs_for(group_);
  }
  if (scanned_.empty())
    co_return false;
  if (const auto ready = co_await prepare_scan(); !ready) {
    failures_.note(*scanned_.front(), to_string(ready.error()));
    retry_at_[group_] = context_.now() + job_failures::retry_interval;
    scanned_.clear();
    co_return true;
  }
  std::vector<std::string> uids(scanned_.size());
  std::ranges::transform(scanned_, uids.begin(), &erasure_job::uid);
  finder_.emplace(*options_.store, group_, std::move(uids));
  co_return true;
}

actors::waiting<result<void>> user_scanner::prepare_scan() {
  // After the barriers of the homes, a walk notices that its job has ended.
  data_owners owners{data_owner::group(group_)};
  std::vector<std::string> at_home;
  for (const auto& job : scanned_) {
    owners.push_back(data_owner::group(job->home));
    if (job->home == group_)
      at_home.push_back(job->uid);
  }
  CO_TRY(co_await context_.call().catch_up(owners));
  for (const auto& uid : at_home) {
    auto call = context_.call();
    const auto closed = call.expect<void>();
    options_.online.kick({.uid = uid}, closed.reply());
    CO_TRY(co_await closed.one());
  }
  co_return co_await save_applied(context_, *options_.store, group_);
}

void user_scanner::continue_scan() {
  const auto began = context_.now();
  if (auto done = finder_->step(); !done) {
    failures_.warn(*scanned_.front(), done.error().context);
    scanned_.resize(std::min(scanned_.size(), own_scans_max));
  }
  read_at_ = context_.now() + pause_after({}, context_.now() - began, options_);
  if (finder_->busy())
    return;
  add_walks();
  finder_.reset();
  scanned_.clear();
}

void user_scanner::add_walks() {
  for (const auto& job : scanned_) {
    if (finder_->is_postponed(job->uid))
      continue;
    const auto is_first = job->part_of(group_).rounds == 0;
    std::unique_ptr<storage::user_removal> removal;
    if (job->home == group_
        || !finder_->has_found_nothing(job->uid, is_first)) {
      removal = std::make_unique<storage::user_removal>(*options_.store, group_,
                                                        job->uid, is_first);
      removal->keep(job->kept, job->started);
      removal->end_lifetimes(
        {static_cast<std::uint64_t>(context_.node().expiry_ms()),
         options_.config->retention.expire_on});
      if (auto places = finder_->places_of(job->uid))
        removal->restrict_to(*std::move(places));
    }
    walks_.add(job, group_, std::move(removal));
  }
}

// -- progress -----------------------------------------------------------------

/// Each proposal can fail alone.
actors::waiting<void> user_scanner::save_rounds() {
  const auto writes_all = context_.now() >= save_all_at_;
  if (writes_all)
    save_all_at_ = context_.now() + rounds_save_interval;
  auto due = rounds_.due_writes(
    {.node = options_.own_id,
     .leads = [this](group_id x) { return leads_group(context_, x); },
     .writes_all = writes_all});
  std::erase_if(due, [this](auto& x) { return failures_.delays(*x.job); });
  const auto save = [&](std::size_t i) {
    return write_job_values(context_, due[i].job->home, due[i].commands);
  };
  const auto done
    = co_await run_in_waves(context_, due.size(), saved_rounds_at_once, save);
  for (std::size_t i = 0; i < due.size(); ++i) {
    if (done[i])
      rounds_.note_saved(due[i].job->name);
    else
      failures_.note(*due[i].job, to_string(done[i].error()));
  }
  has_written_ = has_written_ || !due.empty();
}

} // namespace jindou::app
