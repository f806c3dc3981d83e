#include "storage/log.hpp"
#include "storage/log/log_writer.hpp"

#include <chrono>
#include <utility>

// What the log writer does beside flushes: copies of the store, damaged
// replicas, and the space on the disk.

namespace jindou::storage {

namespace {

// Together at most 128 MiB/s.
constexpr int pages_per_copy_step = 32;
constexpr std::chrono::milliseconds copy_interval{2};

} // namespace

// -- copies -------------------------------------------------------------------

/// Copies a few pages and gives way to what waits: a flush may be late by one
/// step, not by a copy.
void log_writer_state::copy() {
  auto now = self_->clock().now();
  if (!copy_order_) {
    copy_order_ = options_.copies->take();
    if (!copy_order_)
      return;
    auto begun = options_.store->copy_to(copy_order_->path);
    if (!begun)
      return end_copy(begun.error());
    copy_.emplace(std::move(*begun));
  } else if (now < copy_at_) {
    return;
  }
  if (failed_ || copy_order_->given_up)
    return end_copy(error{fault::io, 0, 0, "the copy was given up"});
  auto done = copy_->step(pages_per_copy_step);
  if (!done)
    return end_copy(done.error());
  if (*done)
    return end_copy({});
  copy_order_->pages_total = copy_->total();
  copy_order_->pages_left = copy_->left();
  copy_at_ = self_->clock().now() + copy_interval;
  self_->delayed_send(log_writer_actor{self_}, copy_interval,
                      atom::flush::value);
}

void log_writer_state::end_copy(result<void> how) {
  copy_.reset();
  if (copy_order_)
    std::exchange(copy_order_, nullptr)->done.set_value(std::move(how));
}

// -- erasure ------------------------------------------------------------------

/// Publishes that the removals before `to_ms` have left both files. If that is
/// not possible now, the eraser's next sweep asks again.
void log_writer_state::finish_erasure(std::int64_t to_ms) {
  // A replica that a snapshot has replaced can still hold removed messages.
  auto has_old_replica = delete_at_ || switching_ != 0;
  if (failed_ || is_held_up() || space_.low() || has_old_replica)
    return;
  auto emptied = options_.store->checkpoint_erased();
  if (!emptied)
    return emptied.error().what == fault::full ? use_reserve()
                                               : fail(emptied.error());
  if (*emptied)
    options_.health->erased_to_ms = to_ms;
}

// -- the quarantine -----------------------------------------------------------

void log_writer_state::on_order(const quarantine_order& order) {
  if (failed_)
    return order.answer->answer(errc::disk_failed);
  auto table = options_.store->quarantine();
  auto found = table.list(order.no);
  auto done = found ? result<void>{} : result<void>{found.error()};
  if (done && order.what == quarantine_order::act::drop)
    done = table.drop(order.no);
  if (done)
    return order.answer->answer(std::move(*found));
  order.answer->answer(errc::unavailable);
  if (!passes(done.error().what))
    fail(done.error());
}

// -- bad days -----------------------------------------------------------------

/// Marks damaged replicas, and tells the applier that they are.
void log_writer_state::set_aside() {
  for (auto& [work, told] : std::exchange(asides_, {})) {
    auto done = options_.store->set_aside(work->group);
    if (!done && !passes(done.error().what))
      return fail(done.error());
    if (!told)
      self_->send(work->from, work);
    if (!told && !done) // applier and host know
      log().warn("[damage-not-noted] cannot record in the store that group {} "
                 "is corrupt, will retry: {}",
                 work->group, done.error().context);
    if (!done)
      asides_.push_back({work, true}); // the next flush tries again
  }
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
  look_at_space();
}

void log_writer_state::look_at_space() {
  auto free = options_.free_bytes ? result<std::uint64_t>{options_.free_bytes()}
                                  : options_.store->free_bytes();
  if (!free)
    return; // a write will tell
  options_.health->free_bytes = *free;
  auto stuck = held_up_ == fault::full && works_wait();
  space_.measured(*free, options_.store->reserved(), stuck);
  if (!stuck && space_.owed() > 0 && space_.has_space_for_reserve())
    options_.store->reserve(options_.config->storage.reserve_bytes);
  show_space();
}

/// Says once why nothing can be written.
void log_writer_state::held_up(const error& why) {
  auto before = std::exchange(held_up_, why.what);
  if (why.what == fault::full) {
    if (before != fault::full)
      log().error("[disk-full] cannot write to the store because the disk is "
                  "full: {}. Free some disk space.",
                  why.context);
    use_reserve();
  } else if (before != fault::locked) {
    log().warn(
      "[store-locked] another program holds the write lock of store.db. The "
      "node rejects new messages until that program releases the lock.");
    show_space();
  }
}

void log_writer_state::freed() {
  if (std::exchange(held_up_, fault::none) == fault::full)
    log().info("[disk-room] disk space is available again, and writes to the "
               "store succeed");
  else
    log().info("[store-unlocked] the other program has released store.db, and "
               "writes to the store succeed again");
  show_space();
}

/// A write found no space: the reserve makes some, for votes and for what was
/// accepted before.
void log_writer_state::use_reserve() {
  space_.refused();
  auto freed = options_.store->use_reserve();
  show_space();
  if (freed == 0)
    return;
  log().warn("[reserve-used] the disk is full, so the node released {} bytes "
             "of its reserve file. Free some disk space.",
             freed);
  // Begins the write-ahead log anew, so that it does not take that space.
  auto done = options_.store->checkpoint();
  if (!done && done.error().what != fault::full)
    fail(done.error());
}

void log_writer_state::show_space() {
  auto low = space_.low();
  auto& health = *options_.health;
  std::shared_ptr<const std::string> words;
  if (low)
    words = std::make_shared<const std::string>(space_.what_lacks());
  else if (held_up_ == fault::locked)
    words
      = std::make_shared<const std::string>("another program writes store.db");
  health.lacks = std::move(words);
  if (health.no_space.exchange(low) == low)
    return;
  if (low)
    log().error("[store-refuses] the node rejects new messages because disk "
                "space is low: {}. Reads and logins still work.",
                space_.what_lacks());
  else
    log().info("[store-accepts] the node accepts messages again, {} MiB of "
               "disk space are free",
               health.free_bytes >> 20);
}

} // namespace jindou::storage
