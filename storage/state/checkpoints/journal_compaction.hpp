#pragma once

#include "storage/state/overlays/channel_cache.hpp"
#include "storage/state_change.hpp"

#include <optional>
#include <vector>

namespace jindou::storage {

/// The maximum number of rows that one journal compaction step writes.
constexpr std::size_t compaction_rows_max = 96;

/// Compacts the journal of one replica. The journal is a compact list of
/// recently stored messages. Compaction moves these into the index of each
/// channel (its head row and position blocks), a few rows per step. Only the
/// last step deletes the journal rows, so a compaction can safely be
/// interrupted after any step.
class journal_compaction {
public:
  /// The amount of data that waits for journal compaction.
  struct backlog {
    std::size_t journal_bytes = 0;
    std::size_t full_blocks = 0;
    std::size_t senders = 0;
    /// The journal names a sender whom an erasure has dropped.
    bool has_dropped_sender = false;
  };

  journal_compaction(channel_cache& cache, rep_t rep)
      : cache_(cache), rep_(rep) {
    // nop
  }

  backlog& left() {
    return left_;
  }

  /// Adds a channel to the next compaction.
  void await(cached_channel& x);

  /// Returns the number of channels that wait for the next compaction.
  std::size_t waiting() const {
    return awaiting_.size();
  }

  bool active() const {
    return compaction_.active;
  }

  /// True until the journal rows that name a dropped sender are overwritten.
  bool must_erase() const {
    return left_.has_dropped_sender || compaction_.erases;
  }

  /// Returns an estimate of the number of steps left in the current compaction.
  std::size_t steps_left() const;

  /// Starts a compaction of all waiting channels, up to the state checkpoint
  /// `cut_no`.
  /// Shape: that state checkpoint is durable.
  void begin(std::uint64_t cut_no);

  /// Returns the row changes of the next step.
  /// Shape: `active()` is true, and the previous step is durable.
  state_change next_step();

  /// Records that the step from `next_step` is durable.
  void done();

private:
  /// Describes what one compaction step writes for one channel.
  struct channel_part {
    chan_t chan_no = 0;
    std::size_t blocks = 0;
    std::optional<message_seq> head_seq;
  };

  struct compaction_state {
    bool active = false;
    bool under_way = false;
    bool last_step = false;
    bool erases = false;
    std::uint64_t to_checkpoint = 0;
    std::size_t bytes = 0;
    std::vector<chan_t> chans;
    std::size_t next = 0;
    std::vector<channel_part> step;
  };

  bool compact_channel(chan_t chan_no, state_change& to);
  bool compact_senders(cached_channel& of, state_change& to) const;
  void senders_compacted(cached_channel& of);
  static byte_vector head_at_checkpoint(const cached_channel& x);

  channel_cache& cache_;
  rep_t rep_;
  std::vector<chan_t> awaiting_;
  backlog left_;
  compaction_state compaction_;
};

} // namespace jindou::storage
