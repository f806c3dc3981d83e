#pragma once

#include "messages/log/entries/record.hpp"
#include "storage/state/overlays/channel_overlay.hpp"
#include "storage/state/overlays/dedupe_rows.hpp"
#include "storage/state/overlays/keyed_overlay.hpp"
#include "storage/state/overlays/removal_overlay.hpp"
#include "storage/state/row_journal/row_journal.hpp"

#include <deque>

namespace jindou::storage {

/// The applied state of one replica over the tables: what the disk says as of
/// the last cut, and in its overlays what is newer. Seals cuts and folds;
/// writes nothing itself. A damaged row is an error, but see `channel_overlay`.
/// One cut and one fold step may be on their way at a time; whoever hands them
/// to the writer gives them back to `done` once they are durable.
class replica_store final : public state {
public:
  replica_store(const replica_context& shared, const replica_start& from,
                duplicate_window limits, std::uint64_t salt);

  /// Reads journals and duplicate records; before that nothing may be asked.
  result<void> load();

  /// Makes all further reads of the disk use another connection.
  void read_through(state_tables& tables) {
    tables_ = &tables;
    channels_.read_through(tables);
    rows_.read_through(tables.keyed());
  }

  bool loaded() const {
    return loaded_;
  }

  rep_t rep() const {
    return mark_.rep;
  }

  group_id group() const {
    return group_;
  }

  // -- cuts and folds ---------------------------------------------------------

  /// Something was applied since the last cut.
  bool changed() const {
    return mark_.applied != sealed_applied_;
  }

  /// Call it after each entry that `apply` has handled.
  void note_applied(const record::head& head);

  /// The last entry that was no *routine change*. Retention, the eraser and
  /// snapshots read the state from the disk, so they wait for its checkpoint.
  raft::log_index last_awaited() const {
    return last_awaited_;
  }

  bool is_awaited() const {
    return last_awaited_ > sealed_applied_;
  }

  /// Rows, journal entries aside, that the next cut will write.
  std::size_t open_rows() const;

  bool cut_under_way() const {
    return cut_under_way_;
  }

  /// Seals everything since the last cut. Shape: none is on its way.
  state_change seal();

  journal_compaction& fold() {
    return channels_.compaction();
  }

  storage::row_journal& row_journal() {
    return row_journal_;
  }

  /// True while the compaction of either journal is active.
  bool is_folding() {
    return fold().active() || row_journal_.active();
  }

  /// True if either journal has something to compact.
  bool needs_fold() {
    return fold().active() || fold().waiting() > 0 || !row_journal_.empty();
  }

  /// Estimates the steps of the active compaction. 0 if there is none.
  std::size_t fold_steps_left();

  /// Begins a fold of all channels that wait, and of the row journal if that is
  /// due. Shape: `is_folding` is false, and no cut is on its way.
  void begin_fold();

  /// Seals the next step. Shape: no cut and no step is on its way.
  state_change next_fold_step();

  /// A cut or a fold step is durable.
  void done(state_change::kind what);

  // -- state ------------------------------------------------------------------

  channel_overlay& channels() override {
    return channels_;
  }

  keyed_overlay& rows() override {
    return rows_;
  }

  removal_overlay& removal() override {
    return removal_;
  }

  void note_entry(raft::log_index index, position pos,
                  std::uint16_t hint) override;

  /// Returns the block of the log that holds an index.
  result<position_block> log_block_of(raft::log_index index);

private:
  struct log_block {
    std::uint64_t no = 0;
    byte_vector bytes;
    bool sealed = false;
  };

  result<void> load_log_block();
  void seal_log_blocks(state_change& to);

  state_tables* tables_;
  damage_list* damage_;
  changed_channels* changes_;
  group_id group_;
  channel_overlay channels_;
  storage::row_journal row_journal_;
  keyed_overlay rows_;
  removal_overlay removal_;
  dedupe_rows dedupe_;
  position_block log_open_;
  std::deque<log_block> log_full_; // not in `ix` yet
  raft::log_index sealed_applied_;
  raft::log_index last_awaited_ = 0;
  /// Its value after the previous entry.
  raft::log_index hidden_at_ = mark_.hidden_at;
  bool cut_under_way_ = false;
  bool loaded_ = false;
};

} // namespace jindou::storage
