#pragma once

#include "messages/actors.hpp"
#include "storage/sqlite.hpp"

#include <cstdint>
#include <vector>

namespace jindou::storage {

/// Events that were set aside, as an operator looks at them.
class quarantine_table {
public:
  /// Lives no longer than `db`.
  explicit quarantine_table(connection& db) : db_(db) {
    // nop
  }

  /// Returns the event with that number, or for 0 all, the newest first.
  result<std::vector<quarantined_event>> list(std::int64_t no);

  /// Gives up one event, or for 0 all.
  result<void> drop(std::int64_t no);

private:
  connection& db_;
};

} // namespace jindou::storage
