#include "actors/chat/files/service/file_sweeper.hpp"

#include "actors/chat/files/deletion_pause.hpp"
#include "messages/raft/cache_validity.hpp"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

namespace jindou::actors {

namespace {

constexpr std::chrono::seconds file_sweep_interval{4};
constexpr std::chrono::minutes deletion_retry_max{10};

/// The share of each turn, so that the recount leaves the applier to clients.
constexpr std::chrono::seconds recount_time_per_turn{2};

/// The search for the other holds of so many files takes far less than
/// `dead_check_time`.
constexpr std::size_t dead_holds_at_once = 128;

std::uint64_t time_before(std::uint64_t now, std::chrono::nanoseconds age) {
  return now - std::min<std::uint64_t>(now, whole_ms(age));
}

} // namespace

file_sweeper::file_sweeper(service_context& context,
                           file_sweeper_options options)
    : context_(context), options_(std::move(options)) {
  // nop
}

waiting<void> file_sweeper::run() {
  for (;;) {
    turn_failed_ = false;
    if (file_store_of(options_.config->files) != file_store::none)
      co_await turn();
    else if (options_.status->copied_ms != 0)
      co_await read_pause(); // It also applies to off-site backups.
    co_await look_for_uploads(false);
    if (!turn_failed_)
      context_.note_success();
    co_await context_.sleep_for(file_sweep_interval);
  }
}

waiting<void> file_sweeper::finish() {
  return look_for_uploads(true);
}

waiting<void> file_sweeper::look_for_uploads(bool is_last) const {
  if (!options_.files.awaits_uploads())
    co_return;
  auto job = [look = options_.files.look_for_uploads,
              is_last](const std::stop_token&) { look(is_last); };
  co_await context_.run_blocking(std::move(job));
}

waiting<void> file_sweeper::turn() {
  constexpr std::chrono::milliseconds upload_time{
    keyed::file_hold_row::upload_ms_max};
  co_await read_pause();
  if (!co_await count_files())
    co_return;
  auto dead = co_await due(phase::dead, INT64_MAX);
  report_waiting(dead);
  // It is 0 while the clock may be wrong. No delay ends then.
  const auto now = options_.confirmed_ms();
  if (!context_.node().slots().cache_validity->leads(0))
    co_return;
  co_await recount_uses();
  co_await end_waits(now);
  std::erase_if(dead, [this](const file_hold& x) {
    return pauses_for_upload(x, cluster_ms());
  });
  auto again = co_await due(phase::deleted, time_before(now, upload_time));
  std::ranges::move(again, std::back_inserter(dead));
  co_await delete_files(std::move(dead));
}

std::uint64_t file_sweeper::cluster_ms() const {
  return static_cast<std::uint64_t>(context_.node().cluster_ms());
}

waiting<file_sweeper::holds> file_sweeper::due(phase in, std::uint64_t until,
                                               std::uint64_t since) const {
  auto call = context_.call();
  co_return co_await read_due_holds(call, in, until, since);
}

waiting<bool> file_sweeper::store(std::vector<sweep_finding> all) {
  auto call = context_.call();
  const auto done = co_await store_findings(call, std::move(all));
  if (!done)
    fail(std::string{to_string(done.error())});
  co_return static_cast<bool>(done);
}

void file_sweeper::fail(std::string why) {
  turn_failed_ = true;
  context_.note_error(std::move(why));
}

// -- the status ---------------------------------------------------------------

waiting<void> file_sweeper::read_pause() const {
  auto call = context_.call();
  const fetch_control query{};
  if (const auto values = co_await call.read_local(query))
    options_.status->pause
      = pause_by(*values, *options_.config, options_.status->copied_ms);
}

/// Returns false if no file with a managed key was ever uploaded.
waiting<bool> file_sweeper::count_files() {
  auto call = context_.call();
  call.tolerate_lag({});
  std::vector<fetch_file_totals> queries;
  for (const auto owner : call.data_groups())
    queries.push_back({call.group_of(owner)});
  const auto all = co_await call.read_all(std::move(queries));
  keyed::file_totals_row added;
  keyed::file_totals_row deleted;
  for (const auto& rows : all) {
    if (!rows) {
      fail(std::string{to_string(rows.error())});
      co_return true;
    }
    for (const auto& x : *rows) {
      auto& sum = x.event == phase::deleted ? deleted : added;
      sum.files += x.files;
      sum.bytes += x.bytes;
    }
  }
  options_.status->files = added.files - std::min(added.files, deleted.files);
  options_.status->bytes = added.bytes - std::min(added.bytes, deleted.bytes);
  co_return added.files != 0;
}

void file_sweeper::report_waiting(const holds& dead) const {
  const auto now = cluster_ms();
  auto oldest = now;
  for (const auto& x : dead)
    oldest = std::min(oldest, x.changed);
  options_.status->waiting_deletions = dead.size();
  options_.status->deletion_waited_s = (now - oldest) / 1'000;
  context_.set_backlog(dead.size());
}

// -- the sweep ----------------------------------------------------------------

waiting<void> file_sweeper::recount_uses() {
  const auto end = context_.now() + recount_time_per_turn;
  while (!recount_.ended() && context_.now() < end) {
    auto call = context_.call();
    if (const auto done = co_await recount_.step(call); !done)
      co_return fail(std::string{to_string(done.error())});
  }
}

file_sweeper::holds file_sweeper::may_end(holds all) const {
  std::erase_if(all, [this](const auto& x) { return !recount_.may_end(x); });
  return all;
}

/// Erased holds come first in the order, and must not hide the others.
waiting<file_sweeper::holds> file_sweeper::past_delay(std::uint64_t now) {
  auto call = context_.call();
  auto res = co_await erased_.ended(call, erasure_delay_of(*options_.config),
                                    now, context_.now());
  auto others = co_await due(phase::released, INT64_MAX, 1);
  others = delete_delays_.ended(
    std::move(others), delete_delay_of(*options_.config), now, context_.now());
  std::ranges::move(others, std::back_inserter(res));
  co_return may_end(std::move(res));
}

waiting<void> file_sweeper::end_waits(std::uint64_t now) {
  const auto released = co_await past_delay(now);
  auto all = released_.update(released, context_.now());
  const auto unsent_age = options_.config->files.unsent_age;
  auto unsent = may_end(co_await due(phase::unsent, INT64_MAX));
  unsent
    = unsent_waits_.ended(std::move(unsent), unsent_age, now, context_.now());
  for (const auto& x : unsent)
    all.push_back(finding_of(x, command::sweep_result::unused));
  co_await store(std::move(all));
}

waiting<void> file_sweeper::delete_files(holds dead) {
  if (context_.now() < retry_at_) {
    turn_failed_ = true;
    co_return;
  }
  failures_ = 0;
  // A file that cannot be deleted is postponed, and so comes last.
  std::ranges::stable_sort(dead, {}, &file_hold::waits_from);
  for (std::span rest{dead}; !rest.empty();) {
    const auto first = rest.first(std::min(rest.size(), dead_holds_at_once));
    holds some{first.begin(), first.end()};
    rest = rest.subspan(some.size());
    if (!co_await delete_some(std::move(some)))
      break;
  }
  retry_pause_
    = failures_ == 0
        ? clock::duration::zero()
        : std::clamp<clock::duration>(2 * retry_pause_, file_sweep_interval,
                                      deletion_retry_max);
  retry_at_ = context_.now() + retry_pause_;
}

waiting<bool> file_sweeper::is_paused() const {
  auto call = context_.call();
  const auto pause = co_await read_deletion_pause(call, options_.config,
                                                  options_.status->copied_ms);
  co_return !pause || *pause != deletion_pause::none;
}

/// Returns false if this turn must delete no more.
waiting<bool> file_sweeper::delete_some(holds dead) {
  file_deletion work{options_, &context_.node(), failures_};
  if (!work.may_delete(context_.stop_token()))
    co_return false;
  if (co_await is_paused())
    co_return false;
  const auto call = context_.call();
  auto files = co_await read_dead_files(call, std::move(dead));
  if (!files) {
    fail(std::string{to_string(files.error())});
    co_return false;
  }
  auto job = [x = std::move(work),
              all = *std::move(files)](const std::stop_token& stop) mutable {
    x.run(all, stop);
    return std::move(x);
  };
  auto done = co_await context_.run_blocking(std::move(job));
  failures_ = done.failures;
  if (!done.error.empty())
    fail(done.error);
  if (!co_await store(std::move(done.found.first)))
    co_return false;
  co_return co_await store(std::move(done.found.last));
}

} // namespace jindou::actors
