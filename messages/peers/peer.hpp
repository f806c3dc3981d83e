#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

/// The types that the services of a node exchange with the peer transport. The
/// transport handles links and flow control. It does not interpret record
/// bodies, whose format each service defines.
namespace jindou::peer {

/// The lanes of a link. A link is the connection between two nodes, and a lane
/// is one ordered stream of records in it. Each lane except `control` has its
/// own flow control. The numeric values are part of the wire protocol.
enum class lane : std::uint8_t { control, append, request, bulk };
constexpr std::size_t lane_count = 4;

/// The components that exchange records. A record is delivered to the same
/// service on the other node. The numeric values are part of the wire protocol.
enum class service : std::uint8_t {
  link,
  raft,
  presence,
  push,
  shell,
  repair,
  secrets
};
constexpr std::size_t service_count = 7;

struct record {
  /// The record type. Each service defines its own values and skips records of
  /// an unknown type.
  std::uint8_t kind = 0;
  peer::lane lane = peer::lane::control;
  shared_bytes body;
};

/// Records of one service that are sent to or received from `node`. While the
/// connection is up, no record is lost or duplicated. `epoch` identifies the
/// connection, and a batch for an earlier connection is dropped.
struct batch {
  node_id node = 0;
  std::uint64_t epoch = 0;
  peer::service service = peer::service::raft;
  std::vector<record> records = {};
  /// Implements flow control for received batches, and is null in others. When
  /// the last copy of this pointer is destroyed, the peer is allowed to send
  /// more data. So a service keeps the pointer until it has processed the
  /// records.
  std::shared_ptr<const void> credit = {};
};

/// The current state of the link (connection) to one node. Services receive it
/// before the first batch of a link, after the last one, and whenever flow
/// control pauses or resumes one of the link's streams (lanes).
struct link_state {
  node_id node = 0;
  /// Identifies the link. It increases with every link that this process
  /// establishes.
  std::uint64_t epoch = 0;
  /// True if both nodes have accepted each other's handshake.
  bool up = false;
  std::uint64_t boot = 0;
  /// The ids of the peer's replicas, indexed by group.
  std::vector<std::uint64_t> replicas = {};
  /// For each lane (an ordered stream within the connection), whether a service
  /// may send on it. A closed lane still queues the records that were already
  /// on their way to the transport. If a service keeps sending, the queue
  /// overflows and the connection is closed.
  std::array<bool, lane_count> open = {};
  /// The UUID of the peer's data directory.
  std::string data_uuid = {};
  /// The highest feature level that the peer's program knows.
  feature_level level = oldest_served_level;

  /// False for a peer of the last release, which gets no new record types.
  bool is_upgraded() const {
    return level >= newest_feature_level;
  }
};

/// Passes batches to the peer transport. It can be called from any thread and
/// does not block.
using sender = std::function<void(std::vector<batch>)>;

/// The callbacks through which one service gets link states and batches. They
/// run one at a time and must not block. `link` can run on any thread that
/// sends batches.
struct receiver {
  std::function<void(const link_state&)> link;
  std::function<void(batch)> take;
};

} // namespace jindou::peer
