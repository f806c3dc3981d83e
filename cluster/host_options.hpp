#pragma once

#include "cluster/flush_queue.hpp"
#include "cluster/raft/config.hpp"
#include "messages/limits.hpp"
#include "messages/log/entries/store.hpp"
#include "messages/log/state/duplicate_window.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/raft/cache_validity.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace jindou::cluster {

/// A log entry that was not yet applied when the process ended, with its
/// position in the store.
struct tail_record {
  raft::entry entry;
  position pos = 0;
};

/// The state of one replica, as the store restores it at startup.
struct restored_group {
  raft::restored state;
  std::vector<tail_record> tail; // The entries after `state.applied`, in order.
};

/// The size limits and settings of the host, which runs all Raft replicas of a
/// node.
struct host_limits {
  flush_limits flush;
  /// The maximum size of one batch of log entries that a Raft group writes to
  /// disk. A larger proposal gets a batch of its own.
  std::size_t round_entries_max = limits::proposal_batch_entries_max;
  std::size_t round_bytes_max = limits::proposal_batch_bytes_max;
  /// The limits for entries that are proposed but not yet applied, summed over
  /// all Raft groups. The limits apply once to the entries in the logs, and
  /// once to the proposals that this node has queued for the leaders.
  std::size_t unapplied_entries_max = limits::proposals_in_flight_max;
  std::size_t unapplied_bytes_max = 64 << 20;
  /// The maximum size of the proposal queue of one group.
  std::size_t line_bytes_max = 16 << 20;
  /// The maximum number of bytes that were sent to a peer and that the peer has
  /// not yet reported as read. Log entries and forwarded proposals are counted
  /// separately. This much data can still reach the peer transport after its
  /// flow control has told the sender to pause.
  std::size_t unread_bytes_max = 1 << 20;
  /// The node's appliers. Each is watched on its own.
  std::size_t appliers = 1;
  /// The number of ticks between two write attempts while the disk is full.
  std::uint32_t retry_ticks = 10;
  raft::core_limits core;
  /// The configured window for detecting duplicate messages. When this node
  /// becomes the leader of a group that has a different window, it writes this
  /// one to the log.
  std::optional<duplicate_window> window;
  /// The feature level to which a single node raises its groups. A cluster
  /// member has 0, and follows the target level of its cluster.
  feature_level level = first_feature_level;
  /// A new replica replays a log of at most this many entries. It receives a
  /// longer one as a snapshot, which takes less time per entry.
  raft::log_index replay_entries_max = 1'024;
  /// The size of one chunk of a snapshot. On a link of 100 Mbit/s, such a chunk
  /// delays a heartbeat by 40 ms.
  std::size_t snapshot_chunk_bytes = 512 << 10;
};

/// The identity of this node and the configuration of its cluster.
struct member_options {
  node_id self = 0;
  /// The boot number, which identifies this start of the node.
  /// Shape: already durable, and higher than that of every earlier start.
  std::uint64_t boot = 0;
  /// The entries of `cluster.members`. The first one bootstraps a new cluster.
  /// If there is none, the node runs as a single node and ignores the following
  /// fields.
  std::vector<peer::address> members = {};
  /// The number of Raft groups, including group 0. A group that the store did
  /// not restore counts as quarantined.
  std::uint32_t groups = 0;
  /// The seed for the random election timeouts.
  std::uint64_t seed = 0;
  /// The shared object in which this node publishes its read leases. Other
  /// threads read it to learn until when they may use cached data. The
  /// constructor of `host` already writes to it.
  std::shared_ptr<jindou::cache_validity> cache_validity = {};
  /// The UUID of this node's data directory.
  std::string data_uuid = {};
  /// The newest member list in the store. It has priority over `members`.
  member_list_ptr list = {};
  /// The target level in the store.
  feature_level target_level = first_feature_level;
  /// Returns false while this node must not begin a new cluster. It can still
  /// join one. It must not block, and can be null.
  std::function<bool()> may_bootstrap = {};
};

/// The wall clock and the monotonic clock of a node, read at the same moment.
struct moment {
  /// The wall clock time.
  /// Units: ms since 1970.
  std::uint64_t wall = 0;
  /// The monotonic time, which is never negative.
  /// Units: ms, by the clock of `cache_validity`.
  std::int64_t steady = 0;
};

/// The request timeout `limits::request_deadline` in ms, the unit of
/// `moment::steady`.
constexpr std::int64_t request_deadline_ms
  = std::chrono::milliseconds{limits::request_deadline}.count();

} // namespace jindou::cluster
