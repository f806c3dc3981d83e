#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/raft/feature_level.hpp"

#include <optional>
#include <string_view>

// The target level of a cluster is the feature level to which its leaders raise
// their groups. `upgrade finalize` stores it in Raft group 0. It is a value of
// its own and no field of the member list, because release 0.3.0 rejects a list
// with further fields, but stores any other value. So a node that goes back to
// that release during `upgrade finalize` still computes the same state.

namespace jindou {

/// The key under which a `control_put` command stores the target level.
constexpr std::string_view target_level_name = "target-level";

/// Returns the log record that stores `level` as the target level. The Raft
/// host fills in the record's header.
byte_vector target_level_record(feature_level level);

/// Decodes a value that is stored under `target_level_name`.
std::optional<feature_level> decode_target_level(byte_span value);

/// Returns the target level that the log record `rec` stores, if any.
/// Shape: `record::has_head(rec)` must be true.
std::optional<feature_level> target_level_in(byte_span rec);

} // namespace jindou
