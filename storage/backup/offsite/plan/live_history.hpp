#pragma once

#include "storage/backup/offsite/plan/maintenance_plan.hpp"

#include <cstdint>

namespace jindou::storage::offsite {

/// True if a node may still write the history that `x` deletes from `all`. An
/// idle node or one without a network writes nothing. So only a stop or a very
/// long silence shows that a history has ended. Pure.
/// Units: `now_ms` is ms since 1970.
bool may_be_live(const deletion& x, const object_list& all,
                 std::uint64_t now_ms);

} // namespace jindou::storage::offsite
