#pragma once

#include "messages/raft/raft.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/state/keyed_tables.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace jindou::storage {

/// Converts a row of a keyed table, or a prefix of its key, to the columns in
/// SQL. The first of those also names the replica.
row_values stored_columns(const keyed::description& of, rep_t rep,
                          row_values x);

/// Reads the keyed tables as they are on disk.
/// Shape: call it only for a group at the level of the table or higher. An
/// older store lacks the table, so each statement is prepared at its first use.
class keyed_queries {
public:
  explicit keyed_queries(connection& db) : db_(&db) {
    // nop
  }

  result<void> scan(rep_t rep, const row_range& x, const row_visitor& visit);
  result<std::vector<revision_key>> revisions(rep_t rep,
                                              const revision_range& x);

  /// A row of the table `row_journal`.
  struct journal_row {
    std::uint64_t cut_no = 0;
    /// The applied index of the state checkpoint before it.
    raft::log_index after = 0;
    byte_vector run;
  };

  /// Returns the row journal of a replica, from the oldest row on. `scan` does
  /// not see these changes.
  result<std::vector<journal_row>> journal_rows(rep_t rep);

  /// True if the row journal of a replica can have a change of the log entries
  /// up to `index`.
  result<bool> has_journal_to(rep_t rep, raft::log_index index);

private:
  statement& bound_statement(rep_t rep, const row_range& x);

  connection* db_;
  /// One for each table and form of a range.
  std::map<std::uint32_t, statement> scans_;
  /// One for each order and direction.
  std::array<std::optional<statement>, 8> revision_lists_;
};

} // namespace jindou::storage
