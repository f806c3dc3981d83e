#pragma once

#include "cluster/member/roster.hpp"
#include "cluster/member/snapshots/chunk_codec.hpp"
#include "messages/basics/result.hpp"

#include <cstdint>
#include <vector>

namespace jindou::cluster {

/// The largest number of snapshots that a node receives at the same time. Each
/// one has a single chunk in progress, so several are needed to keep the
/// sender's disk, the link and the receiver's disk busy.
constexpr std::size_t snapshots_at_once_max = 4;

/// Serves the chunks of snapshots that peers request. A transfer outlasts the
/// link, so that the peer can continue after a break.
class snapshot_sender {
public:
  explicit snapshot_sender(roster& all) : roster_(all) {
    // nop
  }

  /// Handles a peer's request by asking the store for the chunk.
  void on_request(peer_node& from, const chunk_request& x);

  /// Sends the store's response to the peer that waits for it.
  void on_read(std::uint64_t id, const result<snapshot_chunk>& got);

  /// Ends the transfers that are no longer used, or whose replica is no longer
  /// in service.
  void tick();

  /// Ends the transfers of a group, because its replica is being replaced.
  void close(group_id group);

private:
  struct transfer {
    /// The number under which the store knows the transfer.
    std::uint64_t id = 0;
    node_id node = 0;
    chunk_request last;
    bool reading = false;
    unsigned idle_ticks = 0;
  };

  template <class Test>
  void close_if(Test ends);
  bool can_serve(group_id group) const;

  roster& roster_;
  std::vector<transfer> transfers_; // The oldest comes first.
  std::uint64_t last_id_ = 0;
};

} // namespace jindou::cluster
