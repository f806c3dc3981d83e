#pragma once

#include "messages/actors.hpp"
#include "storage/state_change.hpp"

namespace jindou::storage {

/// A sealed cut or one fold step on its way from an applier to the log writer
/// and, once it is durable, back: the very same pointer.
struct cut_work : state_change {
  applier_actor from;
  /// For `kind::swept`: the rows of all removals before this time are deleted.
  /// Units: ms since 1970.
  std::int64_t swept_to_ms = 0;
};

} // namespace jindou::storage
