#include "messages/limits.hpp"
#include "storage/log.hpp"
#include "storage/log/log_writer.hpp"

#include <utility>

// How the log writer records quarantined events and corrupt replicas.

namespace jindou::storage {

void log_writer_state::on_quarantine(const quarantine_row_ptr& row) {
  if (events_.size() == limits::quarantine_rows_max)
    events_.pop_front(); // the table would forget it anyway
  events_.push_back(row);
  wake();
}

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

} // namespace jindou::storage
