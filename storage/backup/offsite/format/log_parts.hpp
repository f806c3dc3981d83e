#pragma once

#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/offsite/plan/spans.hpp"

#include <cstdint>
#include <functional>

namespace jindou::storage::offsite {

/// Reads consecutive parts of a segment, and passes them to `each`. It cuts
/// each content where the next part begins, and the last one at `end`.
result<void> each_piece_of_log(
  archive& from, const object_refs& parts, std::uint64_t end,
  const std::function<result<void>(const opened_object&)>& each);

} // namespace jindou::storage::offsite
