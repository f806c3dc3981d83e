#pragma once

#include "messages/chat/history/retention.hpp"
#include "messages/log/state/reported_position.hpp"
#include "storage/chat/history/retention/seq_search.hpp"
#include "storage/state/checkpoints/journal.hpp"
#include "storage/state/overlays/keyed_overlay.hpp"
#include "storage/state/state_tables.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

/// The properties of a message that retention needs.
struct message_facts {
  /// False if the message's row is corrupt or missing. The other fields then
  /// have no meaning.
  bool readable = false;
  /// True if the message has the stream setting. History responses then include
  /// the streams stored under its `client_msg_no`.
  bool streamed = false;
  /// The time of the message in ms since 1970.
  std::uint64_t time = 0;
  /// The time when the message expires in ms since 1970, or 0 if it never does.
  /// See `stored_history::let_all_expire`.
  std::uint64_t expires = 0;
  message_id id = 0;
  chan_t chan_no = 0;
  std::string client_msg_no;
  std::string from_uid;
  /// The sequence number. It is 0 unless the facts are from a revision.
  message_seq seq = 0;
};

/// Gives retention read access to the saved state of one replica on disk. This
/// state may be older than the applier's state in memory, but never newer. The
/// class has its own connection, so it never blocks the applier. Corrupt data
/// is returned as absent. A read that fails with a disk error also returns
/// absent data, and `outcome` keeps that error.
class stored_history {
public:
  explicit stored_history(connection db);

  stored_history(const stored_history&) = delete;
  stored_history& operator=(const stored_history&) = delete;

  /// Selects a group and loads its last state checkpoint. Returns false if the
  /// group has no healthy replica.
  bool open(group_id group);

  const cut_row& checkpoint() const {
    return checkpoint_;
  }

  /// Returns the first error since `open`, or success if there was none.
  const result<void>& outcome() const {
    return outcome_;
  }

  /// True if any channel or channel type has a retention policy.
  bool has_policies();

  /// Returns the encoded retention policy of a channel. If it has none, returns
  /// the policy of its channel type, or an empty string.
  std::string policy_of(const channel_key& key);

  /// Returns how far all webhooks have processed the log. Without webhooks,
  /// that is `index_max`.
  const reported_position& reported();

  /// Returns the group's deletion mark, or 0 if it has none.
  raft::log_index deletion_mark();

  /// Returns the value of `first_lifetime_name`, or 0 if the group has none.
  raft::log_index first_lifetime();

  /// Sets `retention.expire-on` for the facts of messages.
  void let_all_expire(bool on) {
    all_expire_ = on;
  }

  /// Returns a channel as it is stored on disk. Its last sequence number dates
  /// from the last journal compaction, so the newest messages may be missing.
  std::optional<channel> channel_at(chan_t chan_no);

  /// Returns the first channel number from `first` to `last` that has hidden
  /// messages which are not removed yet. Returns 0 if there is none.
  chan_t first_with_hidden(chan_t first, chan_t last);

  /// True if the message `seq` is marked as expired. It may return false if the
  /// channel has changed on disk since `in` was read.
  bool has_expired(channel& in, message_seq seq);

  /// True if the channel has streams, or if the group has the origin of any
  /// streamed message.
  bool may_have_streams(chan_t chan_no);
  bool has_streams(chan_t chan_no, const std::string& client_msg_no);

  /// True if the message has streams of its sender, and so no shared ones.
  bool is_stream_holder(chan_t chan_no, message_seq seq);

  /// Returns block number `no` of the index that maps Raft log entries to table
  /// rows. Returns an empty block if that block is missing or corrupt.
  position_block log_block(std::uint64_t no);

  /// Replaces a full block of the log that `log_block` cannot read, by
  /// searching the log for its rows. A hint is 1 if the entry may have stored a
  /// message. Returns an empty block if the block is not full yet.
  position_block rebuilt_log_block(std::uint64_t no);

  /// Returns the row id at which a log entry is stored, or 0 if that part of
  /// the log's index is missing or corrupt.
  position entry_position(raft::log_index index);

  /// Returns the row id at which a message is stored, or 0 if that part of the
  /// channel's index is missing or corrupt.
  /// Shape: `1 <= seq <= last_seq`.
  position position_of(const channel& in, message_seq seq);

  /// Returns the sequence number of the channel's message in a log row. Returns
  /// 0 if it is removed, or if the channel's index on disk does not list it
  /// yet.
  message_seq seq_of(const channel& in, logged_row row);

  /// Returns the block of the channel's index that holds the row id of the
  /// message `seq`. Returns an empty block if that block is missing or corrupt.
  position_block block_of(const channel& in, message_seq seq);

  /// Returns the recent messages of all channels that are listed in the
  /// journal. Journal compaction has not yet moved them into the index of their
  /// channel.
  std::vector<journal_entry> uncompacted();

  /// Shape: the row of an edited or deleted message can be erased. Use
  /// `message_in` or `revised_message` for a message that may have a revision.
  message_facts message_at(position pos);

  /// Returns the facts of a message from its log row or from its revision.
  /// Shape: `1 <= seq <= last_seq`.
  message_facts message_in(const channel& in, message_seq seq);

  /// Lists edited and deleted messages.
  std::vector<revision_key> revisions(const revision_range& x);

  /// Returns the facts of a message from its revision.
  message_facts revised_message(chan_t chan_no, message_seq seq);

  /// The keyed tables of the selected group. Never change them.
  keyed_tables& rows() {
    return rows_;
  }

  connection& db() {
    return db_;
  }

private:
  template <class T>
  T or_absent(result<T> x);
  std::int64_t number_from(statement& query);
  raft::log_index index_named(std::string_view name);
  message_facts facts_in(byte_span rec);
  position_block search_log_block(std::uint64_t no, position after);

  connection db_;
  state_tables tables_;
  statement checkpoint_of_;
  statement policies_;
  statement positions_;
  statement hidden_;
  statement any_stream_;
  cut_row checkpoint_;
  keyed_overlay rows_{tables_.keyed(), checkpoint_};
  std::map<std::pair<rep_t, std::uint64_t>, position_block> rebuilt_;
  std::optional<reported_position> reported_;
  result<void> outcome_;
  bool all_expire_ = false;
};

} // namespace jindou::storage
