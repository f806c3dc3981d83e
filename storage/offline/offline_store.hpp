#pragma once

#include "storage/state/replica_store.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace jindou::storage {

/// Receives the description of one piece of corrupt data.
using finding_fun = std::function<void(const std::string&)>;

/// Opens the store in `dir` read-only and starts one read transaction. For an
/// older store format, temporary views present the tables in the current
/// format.
/// Errors: `fault::not_found`, `foreign`, `newer_schema`, `corrupt` and disk
/// I/O errors.
result<connection> open_unchanged(const std::string& dir);

/// A read-only view of the store in a data directory or backup, in any store
/// format. Log entries after the last state checkpoints are applied in memory,
/// so the view shows what a starting node would find. If a running node writes
/// to the store, the view is a consistent snapshot.
class offline_store {
public:
  using channel_fun = std::function<result<void>(replica_store&, channel&)>;

  /// Opens the store in `dir`. A corrupt group is reported to `found`, and its
  /// readable data stays available. `window` is the duplicate window for logs
  /// that do not set their own.
  /// Errors: see `open_unchanged`.
  static result<std::unique_ptr<offline_store>>
  open(const std::string& dir, duplicate_window window, finding_fun found);

  offline_store(const offline_store&) = delete;
  offline_store& operator=(const offline_store&) = delete;

  /// Calls `f` for each readable channel. Corrupt channels are reported to
  /// `found`.
  result<void> each_channel(const channel_fun& f);

  /// Calls `f` for the channel with the number `no`. If the channel is corrupt,
  /// this is reported to `found` and is not an error.
  result<void> visit(replica_store& in, chan_t no, const channel_fun& f) const;

  /// False if the store has neither a user nor a channel.
  result<bool> has_users_or_channels();

  /// Returns the replica that owns a valid log record, or null if there is
  /// none.
  replica_store* replica_of(const record::head& x);

  /// If `why` is a corruption error, reports it to `found` with the label
  /// `what` and returns success. Returns any other error unchanged.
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
  row_cache cached_rows_{0};
  start_report report_;
  std::map<group_id, replica_store> replicas_;
};

} // namespace jindou::storage
