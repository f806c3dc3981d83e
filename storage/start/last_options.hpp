#pragma once

#include "storage/sqlite/sqlite.hpp"
#include "storage/state_change.hpp"

#include <string>
#include <vector>

/// The names of the options that a node remembers from its last start. They are
/// in the store, so that a backup has them.
namespace jindou::storage {

struct last_options {
  std::vector<std::string> names;
  /// True if the store has been restored since that start.
  bool is_restored = false;
};

row_put last_options_row(const std::string& data_uuid,
                         const std::vector<std::string>& names);

result<last_options> read_last_options(connection& db);

} // namespace jindou::storage
