#pragma once

#include "storage/sqlite/sqlite.hpp"
#include "storage/state/checkpoints/journal.hpp"
#include "storage/state/formats/head.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/keyed_queries.hpp"
#include "storage/state/reads/first_names.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// The reading side of the tables that cuts and folds write: one look-up each,
/// on a connection of its own. Every call sees the last commit.
/// Errors: all calls can fail with a fault of SQLite, and with
///         `fault::corrupt` without an SQLite code for a damaged row.
class state_tables {
public:
  explicit state_tables(connection& db);

  /// Has all calls see the same commit, and spares each of them the locks of a
  /// statement of its own, while the transaction lives.
  result<transaction> hold() {
    return transaction::begin(*db_, transaction::kind::read);
  }

  result<std::optional<channel_row>> channel(rep_t rep, std::uint8_t type,
                                             std::string_view id);
  result<std::optional<channel_row>> channel(rep_t rep, chan_t chan_no);

  /// Visits the keys of the channels from `from` on, in order, until `visit`
  /// returns false.
  result<void> scan_channels(rep_t rep, const channel_key& from,
                             const first_names::visitor& visit);

  /// Returns the highest number of a channel; 0 = there is none.
  result<chan_t> last_channel(rep_t rep);

  result<std::optional<channel_head>> head(rep_t rep, chan_t chan_no);

  /// A row of `ix`.
  result<std::optional<position_block>> block(std::int64_t key);

  /// Returns the block `no` of a replica's log as of the state checkpoint `of`.
  /// It is empty if it is missing or corrupt.
  result<position_block> log_block(const cut_row& of, std::uint64_t no);

  /// Reads a log record; empty = no such row, or its page is corrupt.
  result<byte_vector> record_at(position pos);

  /// The last message of one sender to a channel.
  result<std::optional<last_sent>> last_of(rep_t rep, chan_t chan_no,
                                           std::string_view uid);

  /// Returns the position up to which the replica's messages were written
  /// before the store began to record their senders.
  result<position> unnoted_to(rep_t rep);

  keyed_queries& keyed() {
    return keyed_;
  }

  /// A row of `journal`. The uids are good until the visitor returns.
  struct journal_row : journal {
    std::uint64_t cut_no = 0;
    std::size_t bytes = 0;
  };

  using journal_visitor = std::function<result<void>(const journal_row&)>;
  enum class if_corrupt : std::uint8_t { fail, skip };

  /// Reads the journal of a replica in order, with one look-up for each row.
  /// What `visit` returns as an error ends it.
  result<void> each_journal(rep_t rep, if_corrupt policy,
                            const journal_visitor& visit);

  /// Takes a row of `dedupe`: the ordinal of its first record, and bytes that
  /// are good until it returns.
  using dedupe_fun = std::function<result<void>(std::uint64_t, byte_span)>;

  /// Reads all rows of a replica in order, by one statement: there may be very
  /// many. What `take` returns as an error ends it.
  result<void> each_dedupe(rep_t rep, const dedupe_fun& take);

private:
  connection* db_;
  keyed_queries keyed_;
  statement channel_by_key_;
  statement channel_by_no_;
  statement last_channel_;
  statement head_;
  statement block_;
  statement record_;
  statement last_of_;
  statement journal_;
  statement dedupe_;
  statement channel_keys_;
};

} // namespace jindou::storage
