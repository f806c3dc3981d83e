#pragma once

#include "messages/pools/views.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/chat/history/retention/stored_history.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

/// A read-only connection on which `user_scan` objects take turns.
struct scanned_store {
  explicit scanned_store(connection db);

  /// Returns the log index of the last state checkpoint of a group.
  /// Errors: a corruption error if the group has no healthy replica.
  result<raft::log_index> saved_index(group_id group);

  /// True if the row journal of a group has no change of the log entries up to
  /// `index`. A scan reads only the tables, so it must wait for that.
  /// Shape: a state checkpoint covers `index`.
  result<bool> has_compacted(group_id group, raft::log_index index);

  stored_history history;
  state_tables tables;
  statement channels;
  statement addressed;
  /// The replica of each group for which `has_compacted` was last true.
  std::map<group_id, rep_t> compacted;
};

/// A channel that has something of the user.
struct user_channel {
  channel stored;
  /// The last sequence number, including the messages in the journal.
  message_seq last_seq = 0;
  /// No message after this one concerns the user.
  message_seq last_relevant = 0;
  /// True for the channel (uid, person), which holds the user's own lists.
  bool own = false;
  /// True for a one-to-one or agent chat of the user, for its commands, and for
  /// the commands that were sent to a list with only this user.
  bool chat = false;
  /// True for commands that were sent to a list with the user and others. Only
  /// a scan with `include_addressed` sets it.
  bool addressed = false;
  bool has_sender_row = false;
  /// Since when the user is on the list. Units: ms since 1970.
  std::optional<std::uint64_t> subscribed = {};
  std::optional<std::uint64_t> allowed = {};
};

/// True if `x` is a one-to-one or agent chat of `uid`, or its command channel.
bool is_chat_of(const channel_key& x, std::string_view uid);

/// Finds the data of one user in one replica, as it is on disk. No table has an
/// index by uid, so it visits every channel. The table `sender` then says
/// whether the channel's messages must be read, and up to where.
/// It finds everything that was on disk at its first step. Corrupt messages are
/// skipped.
class user_scan {
public:
  /// If `with_unnoted` is false, it skips the messages from before the store
  /// recorded senders.
  user_scan(scanned_store& store, group_id group, std::string uid,
            bool with_unnoted)
      : store_(store),
        group_(group),
        uid_(std::move(uid)),
        with_unnoted_(with_unnoted) {
    // nop
  }

  /// Also finds the commands that the user has received together with others.
  /// They belong in an export, but an erasure must leave them to the others.
  void include_addressed() {
    with_addressed_ = true;
  }

  /// Skips all other channels, because a `user_finder` has ruled them out.
  void restrict_to(std::set<chan_t> channels) {
    only_channels_ = std::move(channels);
  }

  /// Runs `work` in one read transaction. Only `work` may call the functions
  /// below, and it must return soon after `exhausted`.
  /// Errors: errors from reading. The results of `work` are then incomplete.
  result<void> step(const std::function<void()>& work);

  /// True if the step has read for about 2 ms. A longer transaction would keep
  /// WAL checkpoints from emptying the file.
  bool exhausted() const {
    return reads_ >= reads_per_step || !outcome_;
  }

  void count_reads(std::size_t n) {
    reads_ += n;
  }

  /// Counts a step to the next row of a table.
  void count_next_row() {
    reads_ += ++table_rows_ % table_rows_per_read == 0 ? 1 : 0;
  }

  /// Moves `no` to the first channel from `no` on that concerns the user, and
  /// returns it. Returns nothing if it is `exhausted` or `past_channels`.
  std::optional<user_channel> next_channel(chan_t& no);

  /// Returns a channel like a chat of the user, so that `message` returns all
  /// its messages. Returns nothing if this replica does not have it.
  std::optional<user_channel> whole_channel(const channel_key& key);

  bool past_channels(chan_t no) const {
    return no >= store_.history.checkpoint().next_chan;
  }

  /// Returns a message or tombstone in its current state. Returns nothing if
  /// it has expired, or if it is neither from the user nor to the user.
  std::optional<stored_message> message(user_channel& in, message_seq seq);

  /// True if a message of another sender shows the same streams as `x`.
  bool shares_streams(const user_channel& in, const stored_message& x);

  const std::string& uid() const {
    return uid_;
  }

  feature_level level() const {
    return store_.history.checkpoint().feature_level;
  }

  keyed_tables& rows() const {
    return store_.history.rows();
  }

  /// Visits the rows of a range until `visit` returns false or the step is
  /// `exhausted`. The range then begins after the last visited row. Returns
  /// true if it has reached the end.
  bool visit_rows(row_range& range,
                  const std::function<bool(const row_values&)>& visit);

  /// An error ends the step.
  void check(result<void> x) {
    if (outcome_)
      outcome_ = std::move(x);
  }

  /// Returns the value of `x`. An error ends the step.
  template <class T>
  T or_absent(result<T> x) {
    if (!x && outcome_)
      outcome_ = x.error();
    return x ? *std::move(x) : T{};
  }

private:
  static constexpr std::size_t reads_per_step = 512;

  /// Reading the next row of a table is this much cheaper than finding a row.
  static constexpr std::size_t table_rows_per_read = 8;

  /// The positions and revisions of 64 consecutive messages.
  struct cached_block {
    chan_t chan_no = 0;
    message_seq first = 0;
    std::array<position, position_block::capacity> positions = {};
    std::vector<revision_key> revised = {};
  };

  void load_journal();
  std::optional<user_channel> first_channel_before(chan_t end, chan_t& no);
  message_seq last_in_journal(chan_t no) const;
  std::optional<user_channel> examine(const statement& row);
  bool is_addressed(const channel_key& x);
  message_seq last_unnoted(const user_channel& in);
  position position_of(const user_channel& in, message_seq seq);
  void load_block(const user_channel& in, message_seq seq);

  scanned_store& store_;
  group_id group_;
  std::string uid_;
  bool with_unnoted_;
  bool with_addressed_ = false;
  /// The ids of the user's command conversations of type 8, once they are read.
  std::optional<std::set<std::string>> addressed_;
  std::optional<std::set<chan_t>> only_channels_;
  /// The replica to which the next four members belong.
  rep_t rep_ = 0;
  position unnoted_to_ = 0;
  bool has_journal_ = false;
  /// The messages that journal compaction had not moved yet, sorted.
  std::vector<journal_entry> journal_;
  /// The user's last message in each channel, according to the journal.
  std::map<chan_t, message_seq> journal_sent_;
  cached_block block_;
  std::size_t reads_ = 0;
  std::size_t table_rows_ = 0;
  result<void> outcome_;
};

} // namespace jindou::storage
