#pragma once

#include "messages/pools/quarantine.hpp"
#include "storage/chat/history/retention/orphan_scan.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/start/damage_list.hpp"

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace jindou::storage {

/// The rows that the log writer deletes in one flush.
struct erasure_step {
  state_change change;
  /// The number of log rows that `change` deletes.
  std::size_t rows = 0;
  /// An estimate of how many bytes of the file the deletions rewrite.
  std::size_t bytes = 0;
};

/// Plans the deletion from disk of the log rows that retention has removed. The
/// table `erasure` lists these rows. The eraser works in sweeps, and each sweep
/// goes through the listed rows in file order. Each page holds rows of many
/// channels and groups, so deleting channel by channel would rewrite one page
/// per row. The larger the backlog, the more rows one page write deletes.
/// The eraser only reads the store and returns the deletions for the caller to
/// write. It needs one bit of memory per log row. The next sweep repeats the
/// work of an interrupted one.
/// A sweep with listed rows also erases the bytes of all quarantined events,
/// because nothing records which messages these bytes contain.
class eraser {
public:
  /// `damage` is the list of corrupt rows, from which erased rows are removed.
  /// It may be null.
  eraser(connection& db, damage_list* damage);

  /// Starts a sweep: one pass over all log rows that now wait for deletion in
  /// the table `erasure`.
  void begin();

  bool busy() const {
    return loading_ || !keys_.empty();
  }

  /// True until the sweep knows all its rows. No step deletes one meanwhile.
  bool is_loading() const {
    return loading_;
  }

  /// Returns the next deletions, up to an estimated cost of `bytes`. The
  /// affected pages have just been read, so the log writer does not wait for
  /// disk reads.
  /// Shape: `busy()` is true. The caller writes the steps in order.
  /// Errors: errors from reading the store. After an error, call `begin` again.
  result<erasure_step> step(std::size_t bytes);

private:
  static constexpr position chunk = 1'024;

  result<void> load();
  result<void> read_trims();
  result<void> read_quarantine();
  void clear_events(std::size_t bytes, erasure_step& out);
  result<void> find_orphans(std::size_t bytes, erasure_step& out);
  result<void> erase_rows(std::size_t bytes, erasure_step& out);
  position take_first();
  result<void> erase(position pos, erasure_step& out);

  connection& db_;
  damage_list* damage_;
  statement released_;
  statement row_;
  /// The keys of the `erasure` rows that this sweep has loaded. These rows are
  /// deleted at the end of the sweep.
  std::vector<std::int64_t> keys_;
  std::map<position, std::bitset<chunk>> left_;
  std::map<group_id, raft::log_index> trimmed_;
  /// The quarantined events that still have their bytes.
  std::vector<quarantined_event> events_;
  /// The replicas whose lists have `lost_position`, and the scan of the first.
  std::set<rep_t> with_orphans_;
  std::optional<orphan_scan> orphans_;
  position taken_ = 0;
  position erased_ = 0;
  bool loading_ = false;
  bool damage_logged_ = false;
};

} // namespace jindou::storage
