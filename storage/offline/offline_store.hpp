#pragma once

#include "storage/state/replica_store.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace jindou::storage {

/// Hears of one piece of damage, in words.
using finding_fun = std::function<void(const std::string&)>;

/// Opens the store of a directory for one read transaction, with the tables of
/// the present format.
/// Errors: `fault::not_found`, `foreign`, `newer_schema`, `corrupt`, and those
///         of the disk.
result<connection> open_unchanged(const std::string& dir);

/// The store of a data directory or backup, of any format, as a start would
/// find it: the log behind the cuts is applied in memory. Writes nothing, and
/// sees one moment of a store that a node is writing.
class offline_store {
public:
  using channel_fun = std::function<result<void>(replica_store&, channel&)>;

  /// Damaged groups are told to `found`, and show what can be read of them.
  /// `window` is for logs that do not say theirs.
  /// Errors: those of `open_unchanged`.
  static result<std::unique_ptr<offline_store>>
  open(const std::string& dir, duplicate_window window, finding_fun found);

  offline_store(const offline_store&) = delete;
  offline_store& operator=(const offline_store&) = delete;

  /// Calls `f` for each channel that can be read.
  result<void> each_channel(const channel_fun& f);

  /// The same for one of them.
  result<void> visit(replica_store& in, chan_t no, const channel_fun& f) const;

  /// Returns the replica of a whole record; null if there is none.
  replica_store* replica_of(const record::head& x);

  /// Tells of damage in `what` and returns success; passes other errors on.
  result<void> bear(const std::string& what, const error& why) const;

  std::map<group_id, replica_store>& replicas() {
    return replicas_;
  }

  connection& db() {
    return db_;
  }

  const start_report& report() const {
    return report_;
  }

  const finding_fun found;

private:
  offline_store(connection db, finding_fun on_damage);

  result<void> read(duplicate_window window);
  result<void> load(replica_start& x, duplicate_window window);
  result<void> salvage(replica_store& x);

  connection db_;
  state_tables tables_;
  clean_channels clean_;
  start_report report_;
  std::map<group_id, replica_store> replicas_;
};

} // namespace jindou::storage
