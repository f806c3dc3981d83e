#pragma once

#include "messages/basics/try.hpp"
#include "storage/state/replica_store.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

namespace jindou::storage {

struct state_options {
  /// The database file, opened for reading.
  std::string path;
  std::string vfs;
  std::uint32_t cache_kib = 16'384;
  /// Bound of what clean channels take in memory, and separately cached rows.
  std::size_t clean_bytes_max = 64 << 20;
  /// For replicas whose log has not said it yet.
  duplicate_window dedupe;
  /// Salt of the tables in memory; no replicated state.
  std::uint64_t salt = 0;
  /// Where damaged messages are named; may be null.
  std::shared_ptr<damage_list> damage = nullptr;
};

/// The connection through which one applier reads the tables of all replicas.
struct state_connection {
  static result<std::unique_ptr<state_connection>>
  open(const state_options& options) {
    connection_options how;
    how.path = options.path;
    how.vfs = options.vfs;
    how.read_only = true;
    how.cache_kib = options.cache_kib;
    TRY(opened, connection::open(how));
    return std::make_unique<state_connection>(std::move(opened));
  }

  explicit state_connection(connection opened) : db(std::move(opened)) {
    // nop
  }

  connection db;
  state_tables tables{db};
};

} // namespace jindou::storage
