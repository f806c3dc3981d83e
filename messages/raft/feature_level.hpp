#pragma once

#include "messages/basics/bytes.hpp"

#include <cstdint>
#include <optional>

namespace jindou {

/// The feature level of a Raft group says which behaviour all of its replicas
/// use. It is replicated state, and only a log entry of the kind
/// `record::kind::feature_level` raises it. So replicas that run different
/// versions of the program still compute the same state. See
/// docs/adr/0009-feature-levels.md.
using feature_level = std::uint32_t;

/// The level of a new log, and the only level of release 0.2.0.
constexpr feature_level first_feature_level = 1;

/// The level that adds member changes, snapshots, edits and store format 8. All
/// work until the next release shares it.
constexpr feature_level newest_feature_level = 2;

/// Returns the log record that raises a group to `level`. The Raft host fills
/// in the record's header.
byte_vector level_record(feature_level level);

/// Returns the level that the log record `rec` sets, if it is such a record.
/// Shape: `record::has_head(rec)` must be true.
std::optional<feature_level> level_in(byte_span rec);

} // namespace jindou
