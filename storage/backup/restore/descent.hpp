#pragma once

#include "storage/backup/restore/sources/backup_source.hpp"

#include <vector>

/// Orders spans by their descent and their log, and not by a clock. Pure.
namespace jindou::storage {

/// True if members of one cluster have written both.
bool share_cluster(const restorable_span& x, const restorable_span& y);

/// True if the service has gone on in `x`, and `y` has ended.
bool supersedes(const restorable_span& x, const restorable_span& y);

/// Returns those of `all` that no other one supersedes. The members of one
/// cluster do not supersede each other.
std::vector<const restorable_span*>
unsuperseded(const std::vector<const restorable_span*>& all);

/// Returns the descent of a store that is restored from `from`, one of `all`.
backup_log::history_descent
descent_after(const restorable_span& from,
              const std::vector<restorable_span>& all);

} // namespace jindou::storage
