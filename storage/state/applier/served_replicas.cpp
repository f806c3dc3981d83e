#include "storage/state/applier/served_replicas.hpp"

#include "messages/basics/assert.hpp"
#include "messages/scheduling/parallel_parts.hpp"
#include "storage/log.hpp"
#include "storage/state/applier/applier_team.hpp"
#include "storage/state/reads/message_lifetimes.hpp"

#include <bit>
#include <utility>

namespace jindou::storage {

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
                    caches.rows},
    x, state.dedupe, state.salt);
  to.state = health::healthy;
}

// -- locks and transactions ---------------------------------------------------

void served_replicas::wait_for_lock(std::size_t group) {
  if (has_all_locks_)
    return;
  JINDOU_ASSERT(locked_ == nullptr);
  locked_ = &shared_->stripe_of(group);
  locked_->mutex.lock();
}

/// The second try finds a lock that was released before its holder could see
/// this applier's bit.
bool served_replicas::lock_or_ask(shared_replicas::stripe& x) {
  JINDOU_ASSERT(locked_ == nullptr);
  if (!x.mutex.try_lock()) {
    x.waiting |= 1U << options_.number;
    if (!x.mutex.try_lock())
      return false;
  }
  locked_ = &x;
  return true;
}

bool served_replicas::is_free(std::size_t group) {
  if (!lock_or_ask(shared_->stripe_of(group)))
    return false;
  unlock();
  return true;
}

bool served_replicas::try_lock(std::size_t group) {
  if (is_blocked())
    return false;
  if (progress_ == nullptr || has_all_locks_ || !progress_->may_give_way()) {
    wait_for_lock(group);
    return true;
  }
  auto& x = shared_->stripe_of(group);
  if (lock_or_ask(x))
    return true;
  progress_->block(x.bit);
  return false;
}

/// After a change, the replica can need rows that were committed after the
/// start of the open transaction: a state checkpoint takes rows out of memory,
/// and an entry refers to its log row. So the transaction then begins again.
served_replicas::locked served_replicas::enter(std::size_t group) {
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

void served_replicas::release(shared_replicas::stripe& x) {
  x.mutex.unlock();
  if (shared_->released.size() == 1)
    return;
  for (auto rest = x.waiting.exchange(0); rest != 0; rest &= rest - 1) {
    const auto applier = static_cast<std::size_t>(std::countr_zero(rest));
    if (shared_->released[applier].fetch_or(x.bit) == 0)
      options_.team->wake(applier);
  }
}

query_progress::lock_set served_replicas::take_released() {
  return shared_->released[options_.number].exchange(0);
}

served_replicas::scope served_replicas::attempt(query_progress& of) {
  of.begin_attempt();
  if (shared_->released.size() > 1)
    progress_ = &of;
  return {*this, &served_replicas::end_attempt};
}

void served_replicas::end_attempt() {
  progress_ = nullptr;
}

served_replicas::scope served_replicas::lock_all() {
  JINDOU_ASSERT(locked_ == nullptr && !has_all_locks_ && !held_);
  for (auto& x : shared_->stripes)
    x.mutex.lock();
  has_all_locks_ = true;
  return {*this, &served_replicas::unlock_all};
}

void served_replicas::unlock_all() {
  has_all_locks_ = false;
  for (auto& x : shared_->stripes)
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
  for (std::size_t i = 0; i < groups() && connection_; ++i) {
    if (!has(i))
      continue;
    const auto in = lock(i);
    ++res.replicas;
    res.broken += broken(i) ? 1U : 0U;
    res.channels += in->channels().size();
    res.journal_bytes += in->fold().left().journal_bytes;
  }
  for (auto& x : shared_->stripes) {
    x.mutex.lock();
    res.clean_bytes += x.clean.bytes();
    release(x);
  }
  return res;
}

} // namespace jindou::storage
