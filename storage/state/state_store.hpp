#pragma once

#include "storage/state/replica_store.hpp"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace jindou::storage {

struct state_options {
  /// The database file, opened for reading by this store.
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

/// The applied state of all replicas of one applier, over one connection for
/// reading. For one thread.
class state_store {
public:
  /// Opens the connection and makes a store of each healthy replica; nothing
  /// of them is loaded yet.
  static result<std::unique_ptr<state_store>> open(const state_options& options,
                                                   const start_report& report);

  state_store(const state_store&) = delete;
  state_store& operator=(const state_store&) = delete;

  /// Returns the replica of a group; nullptr if there is none.
  replica_store* find(group_id group);

  /// Adds a replica that is not loaded yet, or replaces that of its group.
  /// Returns its index in `all`. The other replicas keep their indexes.
  std::size_t put(const replica_start& x);

  const std::vector<replica_store*>& all() const {
    return all_;
  }

  /// See `state_tables::hold`.
  result<transaction> hold() {
    return tables_.hold();
  }

  std::size_t clean_bytes() const {
    return clean_.bytes();
  }

private:
  state_store(connection db, const state_options& options,
              const start_report& report);

  connection db_;
  std::shared_ptr<damage_list> damage_;
  state_tables tables_;
  clean_channels clean_;
  row_cache rows_;
  duplicate_window dedupe_;
  std::uint64_t salt_;
  std::map<group_id, std::unique_ptr<replica_store>> replicas_;
  std::vector<replica_store*> all_;
};

} // namespace jindou::storage
