#pragma once

#include "storage/backup/offsite/plan/spans.hpp"
#include "storage/backup/restore/sources/backup_source.hpp"

#include <functional>
#include <vector>

namespace jindou::storage {

/// Adds what the frames of a span's log say: its tally and its descent.
using facts_fun
  = std::function<void(const offsite::offsite_span&, restorable_span&)>;

/// Returns the restorable moments in the results of `offsite::spans_in`, in the
/// same order. Both sources describe their bases and their log as objects, so
/// the same rules apply to them. Pure.
std::vector<restorable_span>
restorable_spans(const std::vector<offsite::offsite_span>& all,
                 const facts_fun& add_facts);

} // namespace jindou::storage
