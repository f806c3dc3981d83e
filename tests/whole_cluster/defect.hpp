#pragma once

#include <cstdint>

namespace jindou::whole {

/// A deliberate bug in node 3. Tests use it to show that the checks can fail.
enum class defect : std::uint8_t {
  none,
  acknowledges_unstored,
  hides_a_message,
  reverses_batches,
  ignores_client_numbers,
  refuses_stored,
  drops_pushes,
  ignores_remote_logins,
  misses_lost_links,
  never_ends_read_lease,
};

} // namespace jindou::whole
