#pragma once

#include "storage/state/changed_channels.hpp"
#include "storage/state/state_connection.hpp"

#include <map>
#include <memory>
#include <vector>

namespace jindou::storage {

/// The applied state of all replicas without an applier, over one connection
/// for reading. For one thread.
class state_store {
public:
  /// Opens the connection and makes a store of each healthy replica; nothing
  /// of them is loaded yet.
  static result<std::unique_ptr<state_store>>
  open(const state_options& options, const start_report& report,
       std::size_t row_journal_bytes = 4 << 20);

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
    return db_->tables.hold();
  }

  std::size_t clean_bytes() const {
    return clean_.bytes();
  }

  changed_channels changes;

private:
  state_store(std::unique_ptr<state_connection> db,
              const state_options& options, const start_report& report,
              std::size_t row_journal_bytes);

  std::unique_ptr<state_connection> db_;
  std::shared_ptr<damage_list> damage_;
  clean_channels clean_;
  row_cache rows_;
  duplicate_window dedupe_;
  std::uint64_t salt_;
  std::size_t row_journal_bytes_;
  std::map<group_id, std::unique_ptr<replica_store>> replicas_;
  std::vector<replica_store*> all_;
};

} // namespace jindou::storage
