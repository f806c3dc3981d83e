#pragma once

#include "apps/node/offsite/format/archive.hpp"
#include "apps/node/offsite/plan/spans.hpp"
#include "apps/node/restore/backup_source.hpp"

namespace jindou::app::offsite {

/// Reads the tally and the descent of a span from the first and the last part
/// of its last segment.
result<void> read_span_facts(archive& from, const offsite_span& span,
                             restorable_span& to);

} // namespace jindou::app::offsite
