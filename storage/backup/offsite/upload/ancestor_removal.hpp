#pragma once

#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/offsite/plan/maintenance_plan.hpp"

namespace jindou::storage::offsite {

/// Returns the result of `silent_ancestor` if `own` can take its place, and
/// otherwise an empty one. That needs a checked base with all files in use,
/// because a restore takes missing files from the ancestor.
result<deletion> replaced_ancestor(archive& in, deletion plan,
                                   const offsite_span& own);

} // namespace jindou::storage::offsite
