#include "storage/log/log_writer.hpp"

#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/scheduling/hand_over.hpp"
#include "storage/log.hpp"

#include <caf/exit_reason.hpp>

#include <chrono>

namespace jindou::storage {

log_writer_actor::behavior_type
log_writer(log_writer_actor::stateful_pointer<log_writer_state> self,
           log_writer_options options) {
  auto health = options.health;
  self->state.start(std::move(options));
  return {
    [self](const log_order_ptr& x) { self->state.on_order(x); },
    [self, health](const cut_work_ptr& x) {
      const write_timer::step timed{health->writing};
      self->state.on_work(x);
    },
    [self](const quarantine_row_ptr& x) { self->state.on_quarantine(x); },
    [self, health](const quarantine_order_ptr& x) {
      const write_timer::step timed{health->writing};
      self->state.on_order(*x);
    },
    [self, health](const snapshot_work_ptr& x) {
      const write_timer::step timed{health->writing};
      self->state.on_snapshot(x);
    },
    [self, health](atom::flush) {
      const write_timer::step timed{health->writing};
      self->state.on_flush();
    },
    [self](atom::status) { return self->state.on_status(); },
  };
}

// -- life ---------------------------------------------------------------------

void log_writer_state::start(log_writer_options options) {
  options_ = std::move(options);
  self_->set_exit_handler([this](caf::exit_msg& x) { on_exit(x.reason); });
  self_->set_exception_handler([this](std::exception_ptr&) -> caf::error {
    log().critical("[log-writer-threw] the log writer threw an exception, so "
                   "the node stops");
    if (!std::exchange(failed_, true))
      options_.fatal({fault::threw, 0, 0, "exception in the log writer"});
    return caf::exit_reason::unhandled_exception;
  });
  watch_ = write_watch{options_.store, options_.health, options_.config};
  probe();
  if (options_.store->has_unused_rows())
    delete_after({});
}

void log_writer_state::on_exit(const caf::error& reason) {
  // While nothing can be written only orders are waited for: who sent them
  // hears of it.
  while (!failed_ && (!orders_.empty() || (!is_held_up() && works_wait())))
    on_flush();
  copier_.cancel("the node stops");
  if (!failed_)
    set_aside();
  if (!failed_)
    close();
  failed_ = true;
  self_->quit(reason);
}

void log_writer_state::close() {
  auto done = options_.store->close();
  if (done)
    return;
  if (done.error().what != fault::full)
    return fail(done.error());
  log().warn("[log-not-emptied] cannot empty the write-ahead log at shutdown "
             "because the disk is full. Keep store.db-wal and free some disk "
             "space. The next start empties the log.");
}

void log_writer_state::fail(const error& why) {
  if (std::exchange(failed_, true))
    return;
  log().critical("[writing-failed] cannot write to the store, so the node "
                 "stops ({}, sqlite {}, errno {}): {}",
                 to_string(why.what), why.sqlite_code, why.os_errno,
                 why.context);
  options_.fatal(why);
}

void log_writer_state::fail_on(const result<void>& outcome) {
  if (!outcome)
    fail(outcome.error());
}

// -- messages -----------------------------------------------------------------

void log_writer_state::on_order(const log_order_ptr& order) {
  orders_.push_back(order);
  wake();
}

void log_writer_state::on_work(const cut_work_ptr& work) {
  switch (work->what) {
  case state_change::kind::cut:
    cuts_.push_back(work);
    break;
  case state_change::kind::fold:
  case state_change::kind::note: // a row like any other
    folds_.push_back(work);
    break;
  case state_change::kind::aside:
    if (options_.store->is_stale(*work))
      return;
    options_.health->set_damaged(work->group); // from now on, come what may
    asides_.push_back({work, false});
    break;
  case state_change::kind::swept:
    return finish_erasure(work->swept_to_ms);
  }
  wake();
}

void log_writer_state::on_flush() {
  awake_ = false;
  if (failed_)
    return;
  probe();
  set_aside();
  flush();
  if (copier_.active() || delete_at_)
    scheduling::hand_over_ready_actors();
  if (failed_)
    copier_.cancel("the copy was given up");
  else if (copier_.step(*options_.store, *options_.copies,
                        self_->clock().now()))
    self_->delayed_send(log_writer_actor{self_}, store_copier::interval,
                        atom::flush::value);
  delete_unused_rows();
}

/// Measures the free space when it is time for it.
void log_writer_state::probe() {
  auto now = self_->clock().now();
  if (options_.probe.count() == 0 || now < probe_at_)
    return;
  probe_at_ = now + options_.probe;
  self_->delayed_send(log_writer_actor{self_}, options_.probe,
                      atom::flush::value);
  // Where nothing is written nobody else would notice.
  if (auto there = options_.store->look_at_files(); !there)
    fail(there.error());
  watch_.count_spare_backups();
  auto free = options_.free_bytes ? result<std::uint64_t>{options_.free_bytes()}
                                  : options_.store->free_bytes();
  if (free) // Otherwise the next write shows whether there is space.
    watch_.measured(*free, works_wait());
}

/// Publishes that the removals before `to_ms` have left both files. If that is
/// not possible now, the eraser's next sweep asks again.
void log_writer_state::finish_erasure(std::int64_t to_ms) {
  // A replica that a snapshot has replaced can still hold removed messages.
  auto has_old_replica = delete_at_ || switching_ != 0;
  if (failed_ || is_held_up() || watch_.space_is_exhausted() || has_old_replica)
    return;
  auto emptied = options_.store->checkpoint_erased();
  if (!emptied)
    return emptied.error().what == fault::full ? fail_on(watch_.use_reserve())
                                               : fail(emptied.error());
  auto& blocked = options_.health->blocked_checkpoints;
  blocked = *emptied ? 0 : blocked + 1;
  if (*emptied)
    options_.health->erased_to_ms = to_ms;
}

void log_writer_state::flush() {
  if (failed_ || (orders_.empty() && !works_wait()))
    return;
  auto mine = take_share();
  auto done = write(mine);
  // Erasures and repairs are optional, and each start would try them again.
  if (!done && is_malformed_page(done.error()) && mine.fold
      && mine.fold->what == state_change::kind::note) {
    if (mine.fold->erases)
      log().error("[erasure-damaged] cannot erase removed messages next to a "
                  "corrupt page. Their rows stay in store.db.");
    else
      log().error("[message-not-repaired] cannot repair a message or record "
                  "its corruption because a page is corrupt. Check the disk.");
    mine.fold = nullptr;
    done = write(mine);
  }
  if (done)
    succeeded(mine, std::move(*done));
  else if (passes(done.error().what))
    put_back(mine, done.error());
  else
    fail(done.error());
}

std::string log_writer_state::on_status() const {
  auto line = [](const char* key, std::size_t x) {
    return std::string{key} + ' ' + std::to_string(x) + '\n';
  };
  return line("orders", orders_.size()) + line("cuts", cuts_.size())
         + line("folds", folds_.size()) + line("events", events_.size())
         + line("disk_full", watch_.obstacle() == fault::full ? 1 : 0)
         + line("locked", watch_.obstacle() == fault::locked ? 1 : 0);
}

// -- a flush ------------------------------------------------------------------

/// Sends the next flush to the end of the mailbox: all that arrived while a
/// commit ran goes into it. That is the group commit.
void log_writer_state::wake() {
  if (std::exchange(awake_, true))
    return;
  if (options_.config->storage.linger.count() > 0)
    self_->delayed_send(log_writer_actor{self_},
                        options_.config->storage.linger, atom::flush::value);
  else
    self_->send(log_writer_actor{self_}, atom::flush::value);
}

bool log_writer_state::works_wait() const {
  return !cuts_.empty() || !folds_.empty() || !events_.empty();
}

/// Counts the jobs of a batch if all are the next ones of their groups.
bool log_writer_state::follows(const log_batch& batch) {
  for (auto i = batch.jobs.begin(); i != batch.jobs.end(); ++i) {
    auto& last = jobs_[i->group];
    if (i->job == last + 1) {
      ++last;
      continue;
    }
    for (auto done = batch.jobs.begin(); done != i; ++done)
      --jobs_[done->group];
    return false;
  }
  return true;
}

void log_writer_state::take_orders(share& to) {
  std::size_t entries = 0;
  std::size_t bytes = 0;
  while (!orders_.empty()) {
    auto& batch = orders_.front()->batch;
    entries += batch.entries;
    bytes += batch.bytes;
    auto over
      = entries > limits::flush_entries_max || bytes > limits::flush_bytes_max;
    if (over && !to.orders.empty())
      return;
    to.orders.push_back({orders_.front(), follows(batch)});
    orders_.pop_front();
  }
}

/// While writes are refused, cuts and entries take turns: neither may keep the
/// other from the little space that there is.
log_writer_state::share log_writer_state::take_share() {
  share res;
  auto works_turn
    = is_held_up() && works_wait() && self_->clock().now() >= retry_at_;
  if (!works_turn)
    take_orders(res);
  if (is_held_up() && !works_turn)
    return res;
  auto take = [](auto& queue, auto& to) {
    if (queue.empty())
      return;
    to = queue.front();
    queue.pop_front();
  };
  take(cuts_, res.cut);
  take(folds_, res.fold);
  res.events.assign(events_.begin(), events_.end());
  events_.clear();
  return res;
}

result<flush_report> log_writer_state::write(const share& x) {
  std::vector<const log_batch*> batches;
  for (auto& o : x.orders)
    if (o.follows)
      batches.push_back(&o.order->batch);
  using namespace std::chrono;
  auto now
    = duration_cast<milliseconds>(system_clock::now().time_since_epoch());
  std::vector<event_to_keep> events;
  for (auto& e : x.events)
    events.push_back({now.count(), e->actor,
                      static_cast<std::uint16_t>(e->event), e->reason,
                      e->body});
  write_batch all;
  all.cut = x.cut.get();
  all.fold = x.fold.get();
  all.batches = batches;
  all.quarantined = events;
  return options_.store->flush(all);
}

void log_writer_state::succeeded(const share& x, flush_report done) {
  auto& counters = *options_.counters;
  counters.add(counter::flushes);
  counters.add(counter::entries_appended, done.entries);
  counters.add(counter::flush_bytes, done.bytes);
  auto next = done.results.begin();
  for (auto& o : x.orders)
    answer(*o.order, o.follows ? std::move(*next++)
                               : flush_result{errc::unavailable, {}, {}});
  if (x.cut) {
    counters.add(counter::cuts);
    self_->send(x.cut->from, x.cut);
  }
  if (x.fold) {
    counters.add(counter::fold_steps);
    self_->send(x.fold->from, x.fold);
  }
  if (is_held_up() && (x.cut || x.fold || !works_wait()))
    watch_.write_succeeded();
  go_on();
  checkpoint();
}

void log_writer_state::put_back(const share& x, const error& why) {
  fail_on(watch_.write_rejected(why));
  for (auto& o : x.orders) {
    if (o.follows)
      for (auto& job : o.order->batch.jobs)
        --jobs_[job.group];
    answer(*o.order, {errc::unavailable, {}, {}});
  }
  if (x.cut)
    cuts_.push_front(x.cut);
  if (x.fold)
    folds_.push_front(x.fold);
  events_.insert(events_.begin(), x.events.begin(), x.events.end());
  while (events_.size() > limits::quarantine_rows_max)
    events_.pop_front();
  go_on();
}

/// Orders the next flush; work that could not be written waits a second.
void log_writer_state::go_on() {
  if (!orders_.empty() || (!is_held_up() && works_wait()))
    wake();
  auto now = self_->clock().now();
  if (!is_held_up() || !works_wait() || now < retry_at_)
    return;
  retry_at_ = now + std::chrono::seconds{1};
  self_->delayed_send(log_writer_actor{self_}, std::chrono::seconds{1},
                      atom::flush::value);
}

void log_writer_state::answer(const log_order& order, flush_result x) {
  self_->send(order.from, std::make_shared<const flush_result>(std::move(x)));
}

void log_writer_state::checkpoint() {
  auto done = options_.store->checkpoint_if_due();
  if (!done) {
    if (done.error().what != fault::full)
      return fail(done.error());
    return fail_on(watch_.use_reserve());
  }
  if (!*done)
    return;
  options_.counters->add(counter::checkpoints);
  if ((*done)->waited && (*done)->log_frames != 0)
    log().warn("[log-held] a long read of store.db blocks WAL checkpoints, and "
               "the write-ahead log has grown to {} MiB. Stop the reading "
               "program if disk space is low.",
               options_.store->wal_pages() * options_.store->page_bytes()
                 >> 20);
}

} // namespace jindou::storage
