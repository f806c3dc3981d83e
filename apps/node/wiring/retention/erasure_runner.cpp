#include "apps/node/wiring/retention/erasure_runner.hpp"

#include "messages/metrics/counter.hpp"
#include "storage/chat/history/retention/work_pace.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::app {

namespace {

/// The longest interval between two checks of the replicas' progress. It adds
/// to the delay of `jindou_erased_timestamp_seconds`.
constexpr erasure_runner::clock::duration observation_interval_max
  = std::chrono::seconds{1};

/// A slow disk of `backup.dir` delays a sweep by at most this time.
constexpr std::chrono::seconds backup_log_wait_max{5};
constexpr std::chrono::milliseconds backup_log_check_interval{50};

} // namespace

erasure_runner::erasure_runner(actors::service_context& context,
                               const retention_options& options,
                               clock::duration pause)
    : options_(options),
      context_(context),
      db_(options.store->db()),
      eraser_(db_, options.damage.get()),
      pause_(pause) {
  // nop
}

erasure_runner::clock::time_point erasure_runner::turn() {
  auto now = context_.now();
  if (now >= observe_at_) {
    observe_at_ = now + std::min(pause_, observation_interval_max);
    observe();
  }
  if (now >= due_ && !options_.writing->expired())
    return observe_at_;
  if (now >= due_)
    due_ = step(now);
  return std::min(due_, observe_at_);
}

/// Returns a time before which this node has applied all committed entries. A
/// member that was away has not, although it has nothing to erase yet. So a
/// member waits for a read barrier, whose result a later call returns.
std::int64_t erasure_runner::caught_up_to_ms() {
  auto now = whole_ms(std::chrono::system_clock::now().time_since_epoch());
  if (!context_.call().in_cluster())
    return now;
  if (context_.now() >= barrier_at_
      && context_.node().slots().cache_validity->serves()) {
    barrier_at_ = context_.now() + pause_;
    context_.start(pass_barrier(now));
  }
  return barrier_passed_ms_;
}

actors::waiting<void> erasure_runner::pass_barrier(std::int64_t now_ms) {
  auto call = context_.call();
  const auto all = actors::all_groups(call);
  if (auto done = co_await call.catch_up(all))
    barrier_passed_ms_ = now_ms;
}

void erasure_runner::observe() {
  auto now = caught_up_to_ms();
  auto all = storage::read_progress(db_, *options_.health);
  if (all)
    horizon_.observe(now, *all);
  else if (!passes(all.error().what))
    options_.fatal(all.error());
}

/// The log writer sends no response, but drops its pointer.
void erasure_runner::send(storage::cut_work work) {
  auto owner = std::make_shared<storage::cut_work>(std::move(work));
  auto* const address = owner.get();
  auto on_drop = [kept = std::move(owner), gate = context_.gate(),
                  context = &context_](const storage::cut_work*) mutable {
    kept = nullptr;
    gate->post([context] { context->wake(); });
  };
  const std::shared_ptr<storage::cut_work> sent{address, std::move(on_drop)};
  *options_.writing = sent;
  caf::anon_send(caf::actor_cast<log_writer_actor>(options_.writer),
                 cut_work_ptr{sent});
}

/// After a crash, the backup log reads its missing entries from the rows that
/// the sweep deletes. They were all committed before the sweep had found them.
bool erasure_runner::waits_for_backup_log(clock::time_point now) {
  const auto& entries = options_.backup_entries;
  if (!entries || eraser_.is_loading())
    return false;
  if (backup_ticket_ == 0) {
    backup_ticket_ = entries->hurry();
    backup_deadline_ = now + backup_log_wait_max;
  }
  return !entries->is_settled(backup_ticket_) && now < backup_deadline_;
}

/// Runs one erasure step, and returns when the next step is due.
erasure_runner::clock::time_point erasure_runner::step(clock::time_point now) {
  storage::cut_work work;
  if (!sweeps_to_ms_) {
    sweeps_to_ms_ = horizon_.listed_to_ms();
    horizon_.begin_sweep();
    eraser_.begin();
    backup_ticket_ = 0;
  } else if (!eraser_.busy()) {
    // The log writer publishes the time after a WAL checkpoint.
    work.what = storage::state_change::kind::swept;
    work.swept_to_ms = *sweeps_to_ms_;
    sweeps_to_ms_.reset();
    send(std::move(work));
    return now + pause_;
  } else if (waits_for_backup_log(now)) {
    return now + backup_log_check_interval;
  }
  const auto& chosen = options_.config->retention;
  auto urgent = horizon_.is_urgent() && chosen.delete_rate > chosen.rate;
  const storage::work_pace pace{urgent ? chosen.delete_rate : chosen.rate};
  auto next = eraser_.step(pace.erased_bytes());
  if (!next) {
    if (!passes(next.error().what))
      options_.fatal(next.error());
    sweeps_to_ms_.reset();
    return now + pause_;
  }
  static_cast<storage::state_change&>(work) = std::move(next->change);
  if (!work.drops.empty() || !work.puts.empty())
    send(std::move(work));
  options_.counters->add(counter::rows_erased, next->rows);
  return pace.next(due_, now, next->bytes / storage::work_pace::bytes_per_row);
}

} // namespace jindou::app
