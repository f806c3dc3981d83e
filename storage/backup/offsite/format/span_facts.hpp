#pragma once

#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/offsite/plan/spans.hpp"
#include "storage/backup/restore/backup_source.hpp"

namespace jindou::storage::offsite {

/// Reads the tally and the descent of a span from the first and the last part
/// of its last segment.
result<void> read_span_facts(archive& from, const offsite_span& span,
                             restorable_span& to);

} // namespace jindou::storage::offsite
