#pragma once

#include "storage/state/overlays/channel_cache.hpp"
#include "storage/state_change.hpp"

#include <optional>
#include <vector>

namespace jindou::storage {

/// Rows of one fold step.
constexpr std::size_t fold_rows_max = 96;

/// Moves the journal of one replica into heads and position blocks, a few rows
/// at a time. Until the last step the journal says the same once more, so a
/// fold may end anywhere.
class journal_compaction {
public:
  /// What the channels have added and no fold has moved yet.
  struct backlog {
    std::size_t journal_bytes = 0;
    std::size_t full_blocks = 0;
    std::size_t senders = 0;
  };

  journal_compaction(channel_cache& cache, rep_t rep)
      : cache_(cache), rep_(rep) {
    // nop
  }

  backlog& left() {
    return left_;
  }

  /// Has the next fold take this channel.
  void await(cached_channel& x);

  /// Channels whose heads the journal is ahead of.
  std::size_t waiting() const {
    return awaiting_.size();
  }

  bool active() const {
    return fold_.active;
  }

  /// Steps that the fold will still take, about.
  std::size_t steps_left() const;

  /// Begins a fold of all channels that wait, as of a cut that is durable.
  void begin(std::uint64_t cut_no);

  /// Seals the next step. Shape: `active()`, no step is on its way.
  state_change next_step();

  /// That step is durable.
  void done();

private:
  /// One channel's share of a fold step.
  struct folded_part {
    chan_t chan_no = 0;
    std::size_t blocks = 0;
    std::optional<message_seq> head_seq;
  };

  struct fold_state {
    bool active = false;
    bool under_way = false;
    bool last_step = false;
    std::uint64_t to_cut = 0;
    std::size_t bytes = 0;
    std::vector<chan_t> chans;
    std::size_t next = 0;
    std::vector<folded_part> step;
  };

  bool fold_channel(chan_t chan_no, state_change& to);
  bool fold_senders(cached_channel& of, state_change& to) const;
  void senders_folded(cached_channel& of);
  static byte_vector head_as_of_cut(const cached_channel& x);

  channel_cache& cache_;
  rep_t rep_;
  std::vector<chan_t> awaiting_;
  backlog left_;
  fold_state fold_;
};

} // namespace jindou::storage
