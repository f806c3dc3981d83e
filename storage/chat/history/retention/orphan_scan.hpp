#pragma once

#include "messages/catalog/command.hpp"
#include "storage/chat/history/retention/seq_search.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace jindou::storage {

/// Finds the orphans of one replica: the log rows that retention has removed,
/// but whose positions were lost with a corrupt position block. It reads the
/// trimmed part of the log, and checks each row against the state on disk. It
/// keeps a row if further corruption leaves any doubt.
class orphan_scan {
public:
  orphan_scan(connection& db, rep_t rep) : db_(db), tables_(db) {
    checkpoint_.rep = rep;
  }

  bool finished() const {
    return next_ > last_;
  }

  /// Checks the next rows, up to a cost of about `bytes`, and appends the
  /// orphans to `out`. Returns the cost.
  /// Shape: the caller holds a read transaction.
  result<std::size_t> step(std::size_t bytes, std::vector<position>& out);

  /// True if the entry `rec`, which belongs at `pos`, is listed for erasure or
  /// is erased already. It is false if corruption leaves any doubt.
  /// Shape: `rec` is a valid record of this replica. The object is unused.
  result<bool> is_released(position pos, byte_span rec);

private:
  result<void> start();
  result<std::size_t> scan(std::size_t bytes, std::vector<position>& out);
  result<void> read_journal();
  result<bool> is_orphan(position pos, const record::head& head, byte_span rec);
  result<bool> is_unlisted(logged_row row, const command::append_message& x);
  result<std::optional<std::uint16_t>> hint_of(raft::log_index index);

  connection& db_;
  state_tables tables_;
  group_id group_ = 0;
  /// The needed values of the state checkpoint at the start of the scan.
  cut_row checkpoint_;
  /// The positions in the journal, ascending. The channels' position blocks on
  /// disk do not list them yet.
  std::vector<position> uncompacted_;
  /// 0 before the start.
  position next_ = 0;
  position last_ = 0;
};

} // namespace jindou::storage
