#include "storage/backup/base/store_copier.hpp"

#include <climits>

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// With `store_copier::interval`, this gives 128 MiB/s under a light load.
constexpr std::uint64_t copy_step_bytes_min = 256 << 10;

/// Each written page can enlarge the store. With this factor, a copy ends
/// before the store has doubled.
constexpr std::uint64_t copied_per_written_page = 2;

} // namespace

bool store_copier::step(log_store& store, copy_queue& queue, time_point now) {
  if (!order_) {
    order_ = queue.take();
    if (!order_)
      return false;
    written_ = store.pages_written();
    if (auto begun = store.copy_to(order_->path))
      copy_.emplace(std::move(*begun));
    else
      finish(begun.error());
  } else if (now < next_step_) {
    return false;
  }
  if (order_ && order_->given_up)
    cancel("the copy was given up");
  if (!copy_)
    return false;
  const auto page_bytes = store.page_bytes();
  const auto before = std::exchange(written_, store.pages_written());
  auto done = copy_->step(static_cast<int>(
    std::clamp<std::uint64_t>(copied_per_written_page * (written_ - before),
                              copy_step_bytes_min / page_bytes, INT_MAX)));
  if (!done || *done) {
    finish(done ? result<void>{} : done.error());
    return false;
  }
  order_->bytes_total = copy_->total() * page_bytes;
  order_->bytes_left = copy_->left() * page_bytes;
  next_step_ = now + interval;
  return true;
}

void store_copier::cancel(const char* why) {
  finish(error{fault::io, 0, 0, why});
}

void store_copier::finish(result<void> how) {
  copy_.reset();
  if (order_)
    std::exchange(order_, nullptr)->done.set_value(std::move(how));
}

} // namespace jindou::storage
