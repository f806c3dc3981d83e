#include "storage/state/applier/served_replicas.hpp"

#include "messages/basics/assert.hpp"
#include "messages/scheduling/parallel_parts.hpp"
#include "messages/scheduling/run_progress.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/log.hpp"
#include "storage/state/applier/applier_team.hpp"

#include <chrono>
#include <utility>

namespace jindou::storage {

namespace {

/// The longest wait of a query for one lock. A holder that only has lost its
/// core is normally back by then.
constexpr std::chrono::milliseconds replica_lock_patience{50};

void count_replica(served_replicas::totals& sum,
                   const shared_replicas::replica& x, bool has_lock) {
  const auto state = x.state.load();
  if (state == shared_replicas::health::absent)
    return;
  ++sum.replicas;
  sum.broken += state == shared_replicas::health::broken ? 1U : 0U;
  if (!has_lock) {
    ++sum.locked;
    return;
  }
  sum.channels += x.store->channels().size();
  sum.journal_bytes += x.store->fold().left().journal_bytes;
  sum.row_journal_bytes += x.store->row_journal().bytes();
}

} // namespace

served_replicas::served_replicas(
  const applier_options& options,
  std::function<void(const replica_store&)> on_damage)
    : options_(options), on_damage_(std::move(on_damage)) {
  // nop
}

void served_replicas::open() {
  shared_ = &options_.team->replicas;
  auto own = options_.state;
  own.cache_kib /= static_cast<std::uint32_t>(options_.team->size());
  auto opened = state_connection::open(own);
  if (!opened)
    return give_up(opened.error());
  connection_ = *std::move(opened);
  std::call_once(shared_->filled, [this] {
    for (const auto& x : options_.report->replicas)
      if (x.healthy())
        create(x);
  });
}

void served_replicas::create(const replica_start& x) {
  auto& caches = shared_->stripe_of(x.row.group);
  const auto& state = options_.state;
  auto& to = shared_->all[x.row.group];
  to.store = std::make_unique<replica_store>(
    replica_context{&connection_->tables, caches.clean, state.damage.get(),
                    caches.rows, shared_->row_journal_bytes, &shared_->changes},
    x, state.dedupe, state.salt);
  to.state = health::healthy;
}

// -- locks and transactions ---------------------------------------------------

/// If the wait is long, the holder of the lock hangs, and not this applier.
void served_replicas::wait_for(const shared_replicas::stripe& x) {
  while (!shared_->locks.try_lock_for(x.lock, replica_lock_patience))
    scheduling::note_progress();
}

void served_replicas::wait_for_lock(std::size_t group) {
  if (has_all_locks_)
    return;
  JINDOU_ASSERT(locked_ == nullptr);
  locked_ = &shared_->stripe_of(group);
  wait_for(*locked_);
}

/// Returns false if the attempt of a query has given way. If `waits` is true,
/// it first waits a moment.
bool served_replicas::acquire(const shared_replicas::stripe& x, bool waits) {
  if (progress_ == nullptr) {
    wait_for(x);
    return true;
  }
  auto& locks = shared_->locks;
  if ((waits && locks.try_lock_for(x.lock, replica_lock_patience))
      || locks.lock_or_ask(x.lock, options_.number))
    return true;
  progress_->block(1U << x.lock);
  return false;
}

bool served_replicas::is_free(std::size_t group) {
  JINDOU_ASSERT(locked_ == nullptr);
  const auto& x = shared_->stripe_of(group);
  if (!shared_->locks.lock_or_ask(x.lock, options_.number))
    return false;
  release(x);
  return true;
}

bool served_replicas::try_lock(std::size_t group) {
  if (is_blocked())
    return false;
  if (has_all_locks_)
    return true;
  JINDOU_ASSERT(locked_ == nullptr);
  auto& x = shared_->stripe_of(group);
  if (!acquire(x, progress_ != nullptr && !progress_->may_give_way()))
    return false;
  locked_ = &x;
  return true;
}

/// After a change, the replica can need rows that were committed after the
/// start of the open transaction: a state checkpoint takes rows out of memory,
/// and an entry refers to its log row. So the transaction then begins again.
served_replicas::locked served_replicas::enter(std::size_t group) {
  ++accesses_;
  if (held_ && shared_->stripe_of(group).changed_at >= held_number_)
    begin_transaction();
  auto* store = shared_->all[group].store.get();
  if (store != nullptr && connection_)
    store->read_through(connection_->tables);
  return {{*this, has_all_locks_ ? nullptr : &served_replicas::unlock}, store};
}

served_replicas::locked served_replicas::lock(std::size_t group) {
  wait_for_lock(group);
  return enter(group);
}

void served_replicas::unlock() {
  release(*std::exchange(locked_, nullptr));
}

void served_replicas::release(const shared_replicas::stripe& x) {
  shared_->locks.unlock(x.lock, [this](std::size_t applier) {
    options_.team->wake(applier, atom::unlocked::value);
  });
}

served_replicas::scope served_replicas::attempt(query_progress& of) {
  of.begin_attempt();
  if (options_.team->size() > 1)
    progress_ = &of;
  return {*this, &served_replicas::end_attempt};
}

void served_replicas::end_attempt() {
  progress_ = nullptr;
}

served_replicas::scope served_replicas::lock_all() {
  JINDOU_ASSERT(locked_ == nullptr && !has_all_locks_ && !held_);
  for (const auto& x : shared_->stripes) {
    if (acquire(x, true))
      continue;
    for (std::size_t i = 0; i < x.lock; ++i)
      release(shared_->stripes[i]);
    return {*this, nullptr};
  }
  has_all_locks_ = true;
  return {*this, &served_replicas::unlock_all};
}

void served_replicas::unlock_all() {
  has_all_locks_ = false;
  for (const auto& x : shared_->stripes)
    release(x);
}

served_replicas::scope served_replicas::hold() {
  if (dead() || held_)
    return {*this, nullptr};
  begin_transaction();
  return {*this, &served_replicas::end_transaction};
}

/// The lookups also work without a transaction, so a failure is ignored.
void served_replicas::begin_transaction() {
  held_.reset();
  held_number_ = ++shared_->transactions;
  if (auto begun = connection_->tables.hold())
    held_.emplace(*std::move(begun));
}

void served_replicas::end_transaction() {
  held_.reset();
}

// -- the applier's own replicas -----------------------------------------------

bool served_replicas::owns(std::size_t group) const {
  return applier_of_group(group, options_.team->size()) == options_.number;
}

served_replicas::locked served_replicas::change(std::size_t group) {
  JINDOU_ASSERT(owns(group) && !has_all_locks_);
  wait_for_lock(group);
  locked_->changed_at = shared_->transactions;
  return enter(group);
}

void served_replicas::put(const replica_start& x) {
  const auto old = change(x.row.group);
  create(x);
  ++shared_->replacements;
}

bool served_replicas::usable(std::size_t group) {
  return !dead() && has(group) && load(*lock(group));
}

bool served_replicas::load(replica_store& x) {
  if (dead() || broken(x.group()))
    return false;
  if (x.loaded())
    return true;
  const cached_reads::suspension may_wait; // A load cannot be repeated.
  auto done = x.load();
  if (!done)
    failed(x, done.error());
  return static_cast<bool>(done);
}

// -- errors -------------------------------------------------------------------

errc served_replicas::failed(const replica_store& in, const error& why) {
  if (cached_reads::has_missed() || message_lifetimes::is_step_limit(why))
    return errc::busy;
  if (is_damage(why)) {
    log().error("[replica-damaged] the replica of group {} has a corrupt row "
                "({}). It is quarantined and serves no more requests.",
                in.group(), why.context);
    if (take_out(in.group()))
      on_damage_(in);
    return errc::corrupt;
  }
  if (!dead())
    log().critical("[reading-failed] the applier cannot read the store, so the "
                   "node stops ({}, sqlite {}, errno {}): {}",
                   to_string(why.what), why.sqlite_code, why.os_errno,
                   why.context);
  give_up(why);
  return errc::disk_failed;
}

bool served_replicas::take_out(std::size_t group) {
  auto expected = health::healthy;
  return shared_->all[group].state.compare_exchange_strong(expected,
                                                           health::broken);
}

void served_replicas::give_up(const error& why) {
  if (!shared_->dead.exchange(true))
    options_.fatal(why);
}

served_replicas::totals served_replicas::count() {
  totals res;
  for (const auto& x : shared_->stripes) {
    const auto has_lock = shared_->locks.try_lock(x.lock);
    for (auto i = x.lock; i < groups(); i += shared_->stripes.size())
      count_replica(res, shared_->all[i], has_lock);
    if (!has_lock)
      continue;
    res.clean_bytes += x.clean.bytes();
    release(x);
  }
  return res;
}

} // namespace jindou::storage
