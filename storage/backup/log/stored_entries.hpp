#pragma once

#include "storage/backup/log/log_format.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <vector>

/// What the backup log reads from the store of a running node.
namespace jindou::storage::backup_log {

struct replica_checkpoint {
  state_digest state;
  record::rep_t rep = 0;
};

/// Returns the last state checkpoints of the replicas that are in service.
result<std::vector<replica_checkpoint>> read_checkpoints(connection& db);

/// True for the records that `history_tally::messages` counts.
bool is_message_record(const record::head& x);

/// Counts the messages of a short log. For a long one, it estimates them from
/// their share of the newest rows.
result<std::uint64_t> estimate_messages(connection& db);

/// True if the store has a user, a channel or a message, also in entries that
/// no state checkpoint covers yet.
result<bool> has_user_data(connection& db);

/// Replaces the holes of `runs` (`entry_order.hpp`) with rows of the table
/// `log`. Returns false if a row is erased or corrupt, if it lies too far back,
/// or if the rows together are too large.
result<bool> fill_holes(connection& db,
                        const std::vector<replica_checkpoint>& replicas,
                        std::vector<entry_run>& runs);

} // namespace jindou::storage::backup_log
