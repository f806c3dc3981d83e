#pragma once

#include "messages/log/entries/snapshot.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>

namespace jindou::storage {

class outgoing_snapshot;

struct sender_options {
  /// The database file, which the sender opens for reading.
  std::string path;
  /// The name of a registered VFS, or "" for the system's.
  std::string vfs = {};
  /// The directory for temporary files. If it is empty, the state of each open
  /// snapshot is kept in memory.
  std::string spool_dir = {};
};

/// Creates the snapshots that other nodes pull, on its own read connection. It
/// is passive and for one thread.
class snapshot_sender {
public:
  static constexpr std::size_t transfers_max = 16;

  static result<std::unique_ptr<snapshot_sender>>
  open(const sender_options& options);

  snapshot_sender(connection db, std::string spool_dir);
  ~snapshot_sender();

  /// Returns one chunk. See `snapshot_read`.
  /// Errors: `fault::not_found` for an unknown transfer or cursor, `corrupt` if
  /// the replica is corrupt or quarantined, `gone` if it is blank or has been
  /// replaced, `locked` if too many transfers are open, and disk errors.
  result<snapshot_chunk> read(const snapshot_read& x);

  /// Frees the memory and the temporary file of a transfer.
  void close(std::uint64_t transfer);

private:
  connection db_;
  std::string spool_dir_;
  std::map<std::uint64_t, std::unique_ptr<outgoing_snapshot>> transfers_;
};

/// Returns the code that `snapshot_port` reports for an error of the store.
errc snapshot_errc(const error& why);

} // namespace jindou::storage
