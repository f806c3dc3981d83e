#pragma once

#include "apps/node/offsite/format/archive.hpp"
#include "apps/node/offsite/plan/spans.hpp"

#include <cstdint>
#include <functional>

namespace jindou::app::offsite {

/// Reads consecutive parts of a segment, and passes them to `each`. It cuts
/// each content where the next part begins, and the last one at `end`.
result<void> each_piece_of_log(
  archive& from, const object_refs& parts, std::uint64_t end,
  const std::function<result<void>(const opened_object&)>& each);

} // namespace jindou::app::offsite
