#pragma once

#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/offsite/plan/maintenance_plan.hpp"

namespace jindou::storage::offsite {

/// Deletes the objects of `plan`, and the files that only they need.
result<void> carry_out(archive& in, const deletion& plan);

} // namespace jindou::storage::offsite
