#pragma once

#include "storage/offline/offline_store.hpp"

#include <cstdint>

namespace jindou::storage {

/// The format version of a store and its numbers of channels and messages.
struct store_census {
  std::int64_t format = 0;
  std::uint64_t channels = 0;
  /// The number of messages, including corrupt ones.
  std::uint64_t messages = 0;
};

/// Checks every log record and the position of every message, and reports
/// corrupt data to `store.found`. It reads the log in file order and needs one
/// bit of memory per row.
/// Errors: disk I/O errors.
result<store_census> check_store(offline_store& store);

} // namespace jindou::storage
