#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/raft/raft.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace jindou::cluster {

/// Decides whether the link to one peer is slow. It compares the peer with the
/// majority, so a load that delays all members makes no link slow.
class link_pace {
public:
  struct sample {
    /// For how long the peer has owed the confirmation of a heartbeat.
    std::int64_t delay_ms = 0;
    /// The delay that a majority of the members stays within, or 0 if no
    /// majority is connected.
    std::int64_t majority_ms = 0;
    /// See `heartbeat_exchange::alive`.
    bool alive = false;
  };

  /// Call this once per tick (50 ms).
  void tick(sample now);

  /// True if the peer has been late for 750 ms. That includes a silent peer,
  /// because a slow link can deliver its data in rare bursts.
  bool late() const;

  /// True if the peer has recently responded while it was late.
  bool slow() const {
    return hold_ticks_ > 0;
  }

private:
  unsigned late_ticks_ = 0, hold_ticks_ = 0;
};

/// Decides whether the store of this node is slow to write or to apply entries.
class store_pace {
public:
  struct sample {
    /// The ticks for which the oldest write of the replica has waited.
    unsigned write_ticks = 0;
    /// The index up to which the replica can apply its log, and has applied it.
    raft::log_index appliable = 0, applied = 0;
  };

  explicit store_pace(std::size_t groups) : groups_(groups) {
    // nop
  }

  /// Call `tick` once per tick (50 ms), and then `note` for each replica.
  void tick();
  void note(group_id group, sample now);

  bool slow() const {
    return hold_ticks_ > 0;
  }

private:
  struct of_group {
    /// The index whose wait for the applier is being timed.
    raft::log_index awaited = 0;
    unsigned ticks = 0;
  };

  std::vector<of_group> groups_;
  unsigned hold_ticks_ = 0;
};

/// What a node tells its peers about slow members, after each change.
struct pace_report {
  /// A bit mask of the places of the peers that are late for the sender.
  std::uint8_t late_peers = 0;
  /// The number of the sender's links that are slow. `heartbeat::hears` does
  /// not include them.
  std::uint8_t slow_links = 0;
  bool slow_store = false;

  bool operator==(const pace_report&) const = default;
};

byte_vector encode(pace_report x);

/// Returns no value if the input is too short. Trailing bytes are ignored, so
/// that later versions can add fields.
std::optional<pace_report> decode_pace_report(byte_span bytes);

} // namespace jindou::cluster
