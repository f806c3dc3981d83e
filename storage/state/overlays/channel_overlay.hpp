#pragma once

#include "storage/start/damage_list.hpp"
#include "storage/state/checkpoints/journal.hpp"
#include "storage/state/checkpoints/journal_compaction.hpp"
#include "storage/state/state_tables.hpp"

#include <vector>

namespace jindou::storage {

/// What the replicas of one applier share.
struct replica_context {
  state_tables& tables;
  clean_channels& clean;
  /// See `start_report`.
  position unnoted_to;
  /// May be null.
  damage_list* damage;
};

/// The channels of one replica: the tables, the journal and what is newer. A
/// damaged message or position block costs only itself and is named in
/// `damage`.
class channel_overlay final : public channel_tables {
public:
  /// Numbers new channels by `mark`.
  channel_overlay(const replica_context& shared, cut_row& mark);

  /// Brings the journal back into memory.
  result<void> load();

  result<channel*> find(std::uint8_t type, std::string_view id) override;
  result<channel*> find(chan_t chan_no) override;
  channel* make(const channel_key& key, std::uint64_t time) override;
  void touch(channel& x) override;
  void append(channel& x, position pos, std::uint16_t hint,
              std::string_view sender) override;
  result<last_sent> last_of(channel& x, std::string_view uid) override;

  /// Notes what the records of a channel said of its messages from before there
  /// were notes of senders.
  void found_last(channel& x, std::string_view uid, last_sent found);

  result<position> locate(channel& x, message_seq seq) override;
  result<byte_vector> record_at(position pos) override;
  void pass_over(const channel& of, message_seq seq, position pos) override;

  /// Returns the block that holds a seq, good until the next call.
  result<const position_block*> block_of(channel& x, message_seq seq);

  /// Returns a row of `ix`, likewise.
  result<const position_block*> stored_block(std::int64_t key);

  void seal(state_change& to);
  void done();

  /// Rows changed since the last cut.
  std::size_t open() const {
    return touched_.size();
  }

  /// Messages since the last cut.
  std::size_t open_messages() const {
    return pending_.size();
  }

  /// Channels in memory.
  std::size_t size() const {
    return cache_.size();
  }

  journal_compaction& fold() {
    return fold_;
  }

private:
  result<cached_channel*> await_fold(chan_t chan_no);
  result<void> replay_senders(const journal& from);
  result<void> check_channels();
  result<void> replay(const journal& from);
  void seal_journal(state_change& to);
  result<channel*> take(result<std::optional<channel_row>> row);
  result<message_seq> last_unnoted(cached_channel& x);

  replica_context shared_;
  cut_row& mark_;
  channel_cache cache_;
  journal_compaction fold_;
  std::vector<chan_t> touched_;        // rows open for the next cut
  std::vector<chan_t> sealed_;         // rows of the cut on its way
  std::vector<journal_entry> pending_; // since the last cut
  std::int64_t memo_key_ = -1;         // the stored block read last
  position_block memo_;
};

} // namespace jindou::storage
