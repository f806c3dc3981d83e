#pragma once

#include "messages/actors.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <cstdint>
#include <vector>

namespace jindou::storage {

/// Lets an operator list and delete the quarantined events that are stored in
/// the table `quarantine`.
class quarantine_table {
public:
  /// Shape: `db` outlives this object.
  explicit quarantine_table(connection& db) : db_(db) {
    // nop
  }

  /// Returns the event with the number `no`. If `no` is 0, returns all events,
  /// newest first.
  result<std::vector<quarantined_event>> list(std::int64_t no);

  /// Deletes the event with the number `no`, or all events if `no` is 0.
  result<void> drop(std::int64_t no);

private:
  connection& db_;
};

} // namespace jindou::storage
