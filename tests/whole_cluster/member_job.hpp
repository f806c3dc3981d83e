#pragma once

#include <cstdint>

namespace jindou::whole {

/// What happens to one member while the devices chat.
enum class member_job : std::uint8_t {
  none,
  /// The member loses its disk, and an empty node replaces it.
  replace,
  /// One of its replicas is quarantined, and the node rebuilds it.
  rebuild,
  /// The member is removed, and then added again with an empty disk.
  remove_and_add,
};

} // namespace jindou::whole
