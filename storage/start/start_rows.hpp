#pragma once

#include "storage/sqlite/sqlite.hpp"
#include "storage/start/start_report.hpp"

namespace jindou::storage {

/// Reads what the store says of itself.
result<void> read_identity(connection& db, start_report& report);

/// Reads the rows of all replicas. What is damaged in one sets it aside.
result<void> read_replicas(connection& db, start_report& report);

/// Reads the last cut of every replica that is healthy until then.
/// Errors: `fault::newer_schema` if a replica has an unknown feature level.
result<void> read_cuts(connection& db, start_report& report);

/// Reads the member list from the metadata and from the state of group 0, and
/// keeps the newer one. A value that cannot be decoded is ignored.
result<void> read_member_list(connection& db, start_report& report);

/// Reads the target level of the cluster from the state of group 0. A value
/// that cannot be decoded is ignored.
result<void> read_target_level(connection& db, start_report& report);

} // namespace jindou::storage
