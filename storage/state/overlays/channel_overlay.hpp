#pragma once

#include "storage/start/damage_list.hpp"
#include "storage/state/checkpoints/journal.hpp"
#include "storage/state/checkpoints/journal_compaction.hpp"
#include "storage/state/overlays/channel_listener.hpp"
#include "storage/state/overlays/newest_senders.hpp"
#include "storage/state/overlays/row_cache.hpp"
#include "storage/state/state_tables.hpp"

#include <utility>
#include <vector>

namespace jindou::storage {

class changed_channels;

/// The objects that several replicas share.
struct replica_context {
  /// Never null.
  state_tables* tables;
  clean_channels& clean;
  /// The list to which corrupt rows are reported. May be null.
  damage_list* damage;
  row_cache& rows;
  /// The size at which the row journal of each replica is overdue.
  std::size_t row_journal_bytes = 1 << 20;
  /// May be null.
  changed_channels* changes = nullptr;
};

/// Gives access to the current channels of one replica, by combining the data
/// on disk with the unsaved changes in memory. A corrupt message or index block
/// is skipped and reported to `replica_context::damage`, and the replica keeps
/// working.
class channel_overlay final : public channel_tables {
public:
  /// `mark` is the replica's checkpoint row. New channels take their numbers
  /// from its counter `next_chan`.
  channel_overlay(const replica_context& shared, cut_row& mark);

  void read_through(state_tables& tables) {
    shared_.tables = &tables;
  }

  /// Calls `f` for each new message, and each change of a channel's row.
  void report_to(channel_listener f) {
    on_change_ = std::move(f);
  }

  /// Loads the journal, which lists the recently stored messages, from disk
  /// into the channel cache.
  result<void> load();

  result<channel*> find(std::uint8_t type, std::string_view id) override;
  result<channel*> find(chan_t chan_no) override;
  channel* make(const channel_key& key, std::uint64_t time) override;
  void touch(channel& x) override;
  void append(channel& x, position pos, std::uint16_t hint,
              std::string_view sender) override;
  result<last_sent> last_of(channel& x, std::string_view uid) override;
  result<message_seq> last_unnoted(channel& of) override;
  void drop_sender(channel& x, std::string_view uid) override;
  std::string_view recent_sender(channel& x, message_seq seq) override;

  /// Adds the keys of this replica's channels to `to`.
  result<void> add_names(first_names& to);

  /// Remembers the last message that `uid` has sent to the channel, after a
  /// search of the log has found it. Such a search is needed for messages from
  /// the time before the store kept an index of senders.
  void found_last(channel& x, std::string_view uid, last_sent found);

  result<position> locate(channel& x, message_seq seq) override;
  result<byte_vector> record_at(position pos) override;
  void pass_over(const channel& of, message_seq seq, position pos) override;

  /// Returns the block of the channel's index that holds the row id of the
  /// message `seq`. The pointer is valid until the next call.
  result<const position_block*> block_of(channel& x, message_seq seq);

  /// Reads one index block, which holds the row ids of 64 messages, from the
  /// table `ix`. The pointer is valid until the next call.
  result<const position_block*> stored_block(std::int64_t key);

  void seal(state_change& to);
  void done();

  /// Seals the next step of the active journal compaction.
  state_change next_compaction_step();

  /// Returns the number of channel rows changed since the last state
  /// checkpoint.
  std::size_t open() const {
    return touched_.size();
  }

  /// Returns the number of messages added since the last state checkpoint.
  std::size_t open_messages() const {
    return pending_.size();
  }

  /// Returns the number of channels in memory.
  std::size_t size() const {
    return cache_.size();
  }

  journal_compaction& compaction() {
    return compaction_;
  }

private:
  result<cached_channel*> await_compaction(chan_t chan_no);
  result<void> replay_senders(const journal& from);
  result<void> check_channels() const;
  result<void> replay(const journal& from);
  void seal_journal(state_change& to);
  void seal_senders(cached_channel& of, journal& into, state_change& to) const;
  result<channel*> take(result<std::optional<channel_row>> row);
  result<std::optional<last_sent>> stored_sender(chan_t chan_no,
                                                 std::string_view uid);

  replica_context shared_;
  cut_row& mark_;
  /// See `state_tables::unnoted_to`.
  position unnoted_to_ = 0;
  channel_cache cache_;
  // In `shared_.rows`: the keys without a channel, such as those of most users,
  // and the rows of the table `sender`.
  row_cache::table_number missing_ = shared_.rows.new_table();
  row_cache::table_number senders_ = shared_.rows.new_table();
  journal_compaction compaction_;
  newest_senders newest_senders_;
  channel_listener on_change_;
  // The channels whose rows the next state checkpoint must write.
  std::vector<chan_t> touched_;
  // The channels whose rows are in the state checkpoint that is being written.
  std::vector<chan_t> sealed_;
  // The messages added since the last state checkpoint.
  std::vector<journal_entry> pending_;
  // The channels that have lost a sender since the last state checkpoint.
  std::vector<chan_t> lost_sender_;
  // The key of the index block that was last read from disk. `memo_` caches
  // that block.
  std::int64_t memo_key_ = -1;
  position_block memo_;
};

} // namespace jindou::storage
