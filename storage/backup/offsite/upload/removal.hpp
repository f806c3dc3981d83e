#pragma once

#include "apps/node/offsite/format/archive.hpp"
#include "apps/node/offsite/plan/maintenance_plan.hpp"

namespace jindou::app::offsite {

/// Deletes the objects of `plan`, and the files that only they need.
result<void> carry_out(archive& in, const deletion& plan);

} // namespace jindou::app::offsite
