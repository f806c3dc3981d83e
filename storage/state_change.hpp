#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"
#include "storage/schema/tables.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

/// The changes to rows that the log writer is asked to write. No CAF, no SQL.
namespace jindou::storage {

/// A whole row, columns in the order of the schema; replaces one of that key.
struct row_put {
  table into = table::log;
  std::vector<value> columns;

  friend bool operator==(const row_put&, const row_put&) = default;
};

/// Deletes every row whose primary key starts with these columns.
struct row_drop {
  table from = table::log;
  std::vector<value> key;

  friend bool operator==(const row_drop&, const row_drop&) = default;
};

/// Deletes the rows of an integer key in first...last.
struct row_drop_range {
  table from = table::log;
  std::int64_t first = 0;
  std::int64_t last = 0;

  friend bool operator==(const row_drop_range&, const row_drop_range&)
    = default;
};

/// What a sealed cut or one fold step of one replica writes, never split over
/// two transactions; that the replica is damaged and takes part no more; or a
/// note on a damaged row that costs only itself; or that a sweep of the eraser
/// is complete.
struct state_change {
  enum class kind : std::uint8_t { cut, fold, aside, note, swept };
  state_change::kind what = kind::cut;
  rep_t rep = 0;
  group_id group = 0;
  /// A cut makes the state on disk equal to this index.
  raft::log_index applied = 0;
  /// Executed in this order: drops, ranges, puts.
  std::vector<row_drop> drops;
  std::vector<row_drop_range> ranges;
  std::vector<row_put> puts;
  /// Chosen by the applier, to know its own work again.
  std::uint64_t number = 0;
  /// What it drops is overwritten: messages that must leave the disk.
  bool erases = false;
  /// Last of all, the small log rows in these ranges are deleted and inserted
  /// again. That frees the pages which the drops have left half empty.
  std::vector<row_drop_range> packed = {};
};

/// An event that failed twice, for the table of this node.
struct event_to_keep {
  std::int64_t at = 0; // milliseconds
  std::string_view actor;
  std::uint16_t event = 0;
  std::string_view reason;
  byte_span body;

  static constexpr auto in = table::quarantine;

  static void columns(auto& x, auto&& f) {
    f({"at"}, x.at);
    f({"actor"}, x.actor);
    f({"event"}, x.event);
    f({"reason"}, x.reason);
    f({"body"}, x.body);
  }
};

} // namespace jindou::storage
