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
  hears_no_logins,
  misses_lost_links,
  trusts_for_ever,
};

} // namespace jindou::whole
