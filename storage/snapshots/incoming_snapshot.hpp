#pragma once

#include "storage/schema/schema.hpp"
#include "storage/snapshots/chunk.hpp"
#include "storage/snapshots/replica_tables.hpp"

#include <array>
#include <optional>
#include <span>

namespace jindou::storage {

/// One snapshot on the receiving node. It checks the items of each chunk and
/// writes them under an unused rep. The log entry with index `i` gets the
/// position `base + i`.
class incoming_snapshot {
public:
  incoming_snapshot(connection& db, const snapshot_identity& of, rep_t rep,
                    position base)
      : identity(of), rep(rep), base(base), db_(&db) {
    // nop
  }

  /// Writes the complete items of the next chunk in the caller's transaction.
  /// Errors: `fault::corrupt` for invalid bytes, and errors of the store. The
  /// object is useless after an error.
  result<void> add(const chunk_header& header, byte_span body);

  /// True if the last chunk has been added.
  bool complete() const {
    return complete_;
  }

  /// True if the eraser must search the new replica for removed log rows.
  bool has_orphans() const {
    return has_orphans_;
  }

  /// Returns the position of a log index, or 0 for index 0.
  position position_of(raft::log_index index) const {
    return index == 0 ? 0 : base + index;
  }

  const snapshot_identity identity;
  const rep_t rep;
  const position base;

private:
  result<void> add_item(table into, std::span<std::byte> item);
  result<void> add_record(std::span<std::byte> bytes);
  result<void> add_row(const replica_table& into, byte_span bytes);
  result<byte_vector> with_positions(table in, byte_span blob) const;
  statement& insert_into(table x);

  connection* db_;
  std::array<std::optional<statement>, schema::tables_max> inserts_;
  /// The start of an item that continues in the next chunk.
  byte_vector pending_;
  std::uint64_t cursor_ = 0;
  raft::log_index last_index_ = 0;
  std::uint32_t state_crc_ = 0;
  bool complete_ = false;
  bool has_orphans_ = false;
};

} // namespace jindou::storage
