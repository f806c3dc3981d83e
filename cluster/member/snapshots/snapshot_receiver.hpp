#pragma once

#include "cluster/member/roster.hpp"
#include "cluster/member/snapshots/chunk_codec.hpp"
#include "cluster/member/snapshots/copy_rate.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace jindou::cluster {

/// Pulls snapshots from the leaders of groups, and has the store install them.
/// A replica needs a snapshot if it is quarantined, or if its leader no longer
/// has the entries that it lacks. A snapshot holds only committed state, so the
/// transfer continues even if the leader changes.
class snapshot_receiver {
public:
  explicit snapshot_receiver(roster& all)
      : roster_(all), groups_(all.options.groups), last_transfer_(all.round) {
    // nop
  }

  void limit_rate(std::uint64_t bytes_per_second) {
    rate_.limit(bytes_per_second);
  }

  /// Starts the transfers that are needed, and gives up those that have failed.
  void tick();

  /// Requests the next chunks, and installs the snapshots that are complete.
  /// Call this after the output of the Raft cores was collected.
  void settle();

  /// Handles a chunk from a peer by passing it to the store.
  void on_response(const peer_node& from, chunk_response x);

  /// Handles the store's response to a `snapshot_write`.
  void on_written(group_id group, errc error);

  /// Ends a transfer after the store has responded to its `snapshot_install`.
  void on_installed(group_id group, errc error);

  /// True while the node must not serve clients because of `group`. That lasts
  /// a little longer than the transfer, so that all sessions are closed. They
  /// have missed the messages that the snapshot covers.
  bool copying(group_id group) const;

  raft_snapshot::copy progress() const;

private:
  enum class stage : std::uint8_t {
    next_chunk,
    requested,
    writing,
    /// The store has all chunks. The replica is frozen, and the transfer waits
    /// until the replica's disk writes and apply requests have finished.
    freezing,
    installing,
  };

  struct transfer {
    node_id source = 0;
    chunk_request request;
    snapshot_receiver::stage stage = stage::next_chunk;
    /// The link on which the request was sent, and when.
    std::uint64_t epoch = 0;
    std::int64_t requested_at = 0;
    /// Counts while the source is silent and another member could send.
    unsigned stalled_ticks = 0;
    /// Counts while a request is open and another member leads the group.
    unsigned unanswered_ticks = 0;
    /// The last response, without its bytes.
    std::optional<chunk_response> last = {};
    /// The number of disk writes that must be durable before the install.
    std::optional<std::uint64_t> jobs_before = {};
    /// The log entry that the leader could not send.
    raft::log_index missing = 0;
  };

  struct of_group {
    bool needed = false;
    std::int64_t retry_at = long_ago;
    std::int64_t installed_at = long_ago;
  };

  bool needs_snapshot(group_id group) const;
  const peer_node* leader_of(group_id group) const;
  void start(group_id group, const peer_node& source);
  bool has_caught_up(group_id group, const transfer& x) const;
  void watch(group_id group, transfer& x);
  void request(transfer& x);
  void install(group_id group, transfer& x);
  raft::replica_id new_replica_id(group_id group) const;
  void end(group_id group, errc error);

  roster& roster_;
  std::vector<of_group> groups_;
  std::map<group_id, transfer> transfers_;
  copy_rate rate_;
  std::uint64_t last_transfer_;
  // The number and the total size of the snapshots that have begun since the
  // node last needed none. They give an estimate for the remaining groups.
  std::uint64_t sized_ = 0, sized_bytes_ = 0;
  // Why the last transfer has failed. It is empty after any progress.
  std::string failure_;
};

} // namespace jindou::cluster
