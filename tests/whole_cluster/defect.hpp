#pragma once

#include <cstdint>

namespace jindou::whole {

/// A deliberate bug. Tests use it to show that the checks can fail.
enum class defect : std::uint8_t {
  none,
  // In node 3:
  acknowledges_unstored,
  hides_a_message,
  reverses_batches,
  ignores_client_numbers,
  refuses_stored,
  drops_pushes,
  ignores_remote_logins,
  misses_lost_links,
  never_ends_read_lease,
  // In the services of all nodes, because any of them can lead a group:
  retention_hides_one_more,
  retention_hides_nothing,
  retention_keeps_the_log,
  sweeper_misses_holds,
  sweeper_leaves_files,
  erasure_purges_groups,
  erasure_keeps_memberships,
  erasure_takes_another_user,
  repairs_add_nothing,
};

} // namespace jindou::whole
