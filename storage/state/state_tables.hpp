#pragma once

#include "storage/sqlite.hpp"
#include "storage/state/formats/head.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/reads/first_names.hpp"
#include "storage/state/revision_queries.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <functional>
#include <map>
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

  /// The same for uids, as keys of the type 0.
  result<void> scan_users(rep_t rep, const channel_key& from,
                          const first_names::visitor& visit);

  /// Returns the highest number of a channel; 0 = there is none.
  result<chan_t> last_channel(rep_t rep);

  result<std::optional<channel_head>> head(rep_t rep, chan_t chan_no);

  /// A row of `ix`.
  result<std::optional<position_block>> block(std::int64_t key);

  /// Reads a log record; empty = no such row, or its page is corrupt.
  result<byte_vector> record_at(position pos);

  result<bool> has_member(std::int64_t chan, command::list list,
                          std::string_view uid);

  /// Returns at most `limit` of a list above `after`, in order.
  result<std::vector<list_member>> members_after(std::int64_t chan,
                                                 command::list list,
                                                 std::string_view after,
                                                 std::size_t limit);

  /// The last message of one sender to a channel.
  result<std::optional<last_sent>> last_of(rep_t rep, chan_t chan_no,
                                           std::string_view uid);

  /// Returns the position up to which the replica's messages were written
  /// before the store began to record their senders.
  result<position> unnoted_to(rep_t rep);

  /// Returns the streams of a message, by key.
  result<std::vector<stream_state>> streams(std::int64_t chan,
                                            std::string_view client_msg_no);
  result<std::optional<moved_row>> moved(std::int64_t chan, message_id id);

  revision_queries& revisions() {
    return revisions_;
  }

  /// A row of `expired`; empty = there is none.
  result<byte_vector> expired_node(std::int64_t key);

  result<std::optional<user_row>> user(rep_t rep, std::string_view uid);
  result<std::optional<device_row>> device(rep_t rep, std::string_view uid,
                                           std::uint8_t flag);

  /// Returns the devices of a user, by flag.
  result<std::vector<device_row>> devices(rep_t rep, std::string_view uid);
  result<std::optional<conversation_row>>
  conversation(rep_t rep, std::string_view uid, const channel_key& channel);

  /// Returns at most `limit` conversations of a user behind `after`, in order.
  result<std::vector<conversation_row>>
  conversations_after(rep_t rep, std::string_view uid, std::uint8_t kind,
                      const channel_key& after, std::size_t limit);
  result<std::optional<std::string>> control(rep_t rep, std::string_view name);
  result<std::map<std::string, std::string>>
  all_control(rep_t rep, std::string_view prefix = "");

  /// A row of `journal`.
  struct journal_row {
    std::uint64_t cut_no = 0;
    byte_vector bytes;
  };

  /// Returns the first row at or above `cut_no`, if there is one.
  result<std::optional<journal_row>> journal_from(rep_t rep,
                                                  std::uint64_t cut_no);

  /// Takes a row of `dedupe`: the ordinal of its first record, and bytes that
  /// are good until it returns.
  using dedupe_fun = std::function<result<void>(std::uint64_t, byte_span)>;

  /// Reads all rows of a replica in order, by one statement: there may be very
  /// many. What `take` returns as an error ends it.
  result<void> each_dedupe(rep_t rep, const dedupe_fun& take);

private:
  connection* db_;
  revision_queries revisions_;
  statement channel_by_key_;
  statement channel_by_no_;
  statement last_channel_;
  statement head_;
  statement block_;
  statement record_;
  statement has_member_;
  statement members_after_;
  statement last_of_;
  statement streams_;
  statement moved_;
  statement expired_;
  statement user_;
  statement device_;
  statement devices_;
  statement conversation_;
  statement conversations_after_;
  statement control_;
  statement all_control_;
  statement journal_;
  statement dedupe_;
  statement channel_keys_;
  statement uids_;
};

} // namespace jindou::storage
