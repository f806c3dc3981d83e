#include "apps/node/backup/restore/identity_change.hpp"

#include "apps/node/backup/restore/backup_catalog.hpp"
#include "apps/node/commands/command_output.hpp"
#include "messages/peers/peer_address.hpp"
#include "storage/backup/log/history/history_note.hpp"

#include <cstdint>
#include <thread>
#include <utility>

namespace jindou::app {

namespace {

/// A JWT has whole seconds. So the change revokes all of the current second,
/// and ends after it. Later tokens then work at once.
std::chrono::sys_seconds
second_after(std::chrono::system_clock::time_point time) {
  return std::chrono::floor<std::chrono::seconds>(time)
         + std::chrono::seconds{1};
}

} // namespace

identity_change::identity_change(const configs::options& chosen)
    : chosen_(chosen) {
  // nop
}

storage::restore_target identity_change::target() const {
  return {chosen_.node.id,
          chosen_.cluster.id,
          peer::configured_ids(chosen_),
          chosen_.maintenance.alone,
          chosen_.maintenance.accept_incomplete,
          second_after(begun_).time_since_epoch().count()};
}

void identity_change::finish(
  const std::string& data_uuid,
  storage::backup_log::history_descent descent) const {
  const storage::backup_log::restore_note note{
    std::move(descent),
    static_cast<std::uint64_t>(begun_.time_since_epoch()
                               / std::chrono::milliseconds{1})};
  if (const auto saved = note.write(chosen_.node.data_dir, data_uuid); !saved)
    complain(restore_fault(saved.error()).text
             + ". A later restore will ask for the history");
  std::this_thread::sleep_until(steady_begun_
                                + (second_after(begun_) - begun_));
}

} // namespace jindou::app
