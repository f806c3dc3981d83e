#pragma once

#include "messages/options.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/start/start_report.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage {

/// Everything that a store wants to be told.
struct store_options {
  shared_options config;
  /// The data directory; made if missing.
  std::string dir;
  /// Name of a registered VFS; empty = the system's.
  std::string vfs;
  std::uint32_t reader_cache_kib = 8'192;
  /// The WAL size at which a checkpoint waits for readers that prevent a
  /// restart of the WAL. It waits again each time the size has doubled.
  std::uint32_t long_log_bytes = 64 << 20;
  /// The size that the store may grow to, as if the disk were full then;
  /// 0 = no bound but the disk.
  std::uint32_t bytes_max = 0;
  /// The page size of a store that is made now. 0 means small pages.
  std::uint32_t page_bytes = 0;
  /// The file which says that the store was made before, so that it is not made
  /// again when it is gone; empty = there is none. `start_store` finds it.
  std::string sign = {};
  /// Of a store that is made now; empty = a random one.
  std::string data_uuid = {};
  /// For copies: node, cluster and members may be others than in `config`.
  bool any_owner = false;
};

/// A name that nobody else has: 128 random bits in hex.
std::string random_name();

/// Says what is out of its bounds; empty = nothing.
std::string validate(const store_options& x);

/// Opens the one writing connection: refuses foreign and newer files, makes or
/// migrates the tables, empties the write-ahead log.
/// Errors: `fault::foreign`, `newer_schema`, `locked`, `gone`, and those of the
///         disk.
result<connection> open_store(const std::string& path, const store_options& x,
                              start_report& report);

/// Reads identity, replicas, cuts and the tail of every replica; what does not
/// fit together puts its replica into quarantine. Then counts the boot. One
/// transaction.
/// Errors: `fault::corrupt` when damage cannot be pinned on a replica.
result<void> read_store(connection& db, const store_options& x,
                        start_report& report);

class data_folder;

/// Does both with the store of a directory, and leaves the sign that there is
/// one. Without space the reserve makes some: this is what it is for.
/// Errors: as above; `fault::full` for a new store where too little is free.
result<connection> start_store(data_folder& folder, const store_options& x,
                               start_report& report);

/// Makes the reserve whole where that leaves enough free for messages.
bool make_reserve(data_folder& folder, const store_options& x);

} // namespace jindou::storage
