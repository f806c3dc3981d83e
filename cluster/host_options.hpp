#pragma once

#include "cluster/flush_queue.hpp"
#include "cluster/raft/config.hpp"
#include "messages/limits.hpp"
#include "messages/log/duplicate_window.hpp"
#include "messages/log/store.hpp"
#include "messages/raft/cache_validity.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace jindou::cluster {

/// An entry of the log that was not applied when the process ended.
struct tail_record {
  raft::entry entry;
  position pos = 0;
};

/// One replica as the store gives it back at start.
struct restored_group {
  raft::restored state;
  std::vector<tail_record> tail; // above state.applied, in order
};

/// Bounds of a host.
struct host_limits {
  flush_limits flush;
  /// One round of a group; a longer proposal goes into a round of its own.
  std::size_t round_entries_max = limits::proposal_batch_entries_max;
  std::size_t round_bytes_max = limits::proposal_batch_bytes_max;
  /// Proposed and not yet applied, all groups together: in the logs, and once
  /// more in the lines.
  std::size_t unapplied_entries_max = limits::proposals_in_flight_max;
  std::size_t unapplied_bytes_max = 64 << 20;
  /// What waits in the line of one group.
  std::size_t line_bytes_max = 16 << 20;
  /// Entries, and proposals, sent to a peer that has not yet said that it has
  /// read them. A lane may close while so much is on its way to the HUB.
  std::size_t unread_bytes_max = 1 << 20;
  /// Ticks between two attempts while the disk is full.
  std::uint32_t retry_ticks = 10;
  raft::core_limits core;
  /// What this node has a group remember of duplicates when it begins to lead.
  std::optional<duplicate_window> window;
};

/// A member's place in the list of members, which is the same on all of them.
using member_place = std::uint8_t;
constexpr std::size_t members_max = 5;

/// Who a host is among others.
struct member_options {
  node_id self = 0;
  /// Shape: durable, and above that of every earlier start.
  std::uint64_t boot = 0;
  /// As configured; the first founds. Fewer than two: a node alone, which needs
  /// nothing of what follows.
  std::vector<node_id> members = {};
  /// Groups of the cluster, 0 included. Those not restored count as set aside.
  std::uint32_t groups = 0;
  /// Decides election timeouts.
  std::uint64_t seed = 0;
  /// Written by the host, from its construction on.
  std::shared_ptr<jindou::cache_validity> cache_validity = {};
  /// A founder on a new directory cannot tell its first start from one after
  /// the loss of its disk. It takes nothing until a majority is linked with it:
  /// those of a cluster that is founded already would refuse.
  bool needs_witnesses = false;
};

/// The two clocks of a node, read together.
struct moment {
  /// Units: ms since 1970.
  std::uint64_t wall = 0;
  /// Units: ms by the clock of `cache_validity`, not negative.
  std::int64_t steady = 0;
};

/// `limits::request_deadline` by `moment::steady`.
constexpr std::int64_t request_deadline_ms
  = std::chrono::milliseconds{limits::request_deadline}.count();

} // namespace jindou::cluster
