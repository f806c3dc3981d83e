#pragma once

#include "cluster/member/peer_codec.hpp"
#include "messages/peers/peer.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace jindou::cluster {

/// Collects the outgoing messages of all Raft groups for one peer, so that they
/// are sent as one batch.
///
/// The class also limits the data that the peer has not yet read. The flow
/// control of the peer transport is not enough, because its request to pause
/// arrives a few batches late. In that time, each of 33 groups could send a
/// full Raft send window.
class peer_stream {
public:
  explicit peer_stream(std::size_t unread_bytes_max)
      : unread_max_(unread_bytes_max) {
    // nop
  }

  /// Stores the new link state. Returns true if the connection is new or has
  /// ended, which means that all data in transit is lost.
  bool update(const peer::link_state& state);

  const peer::link_state& link() const {
    return link_;
  }

  /// True if flow control allows sending more data of this type. `lane` must be
  /// `append` (log entries) or `request` (forwarded proposals).
  bool open(peer::lane lane) const;

  void send(group_id group, const raft::message& x);

  void send(group_id group, std::span<const byte_span> proposals,
            forwarded_deadline deadline = {});

  /// Adds a complete record to the batch, after the control messages so far.
  void send(raft_record kind, peer::lane lane, byte_vector body);

  /// Adds a heartbeat to the batch, after filling in how many bytes this node
  /// has read from the peer.
  void send(heartbeat& x);

  /// Completes the current batch and appends it to `out`. The batch is dropped
  /// if it is empty or the link is down.
  void seal(std::vector<peer::batch>& out);

  /// Counts a record from the peer as read. The next heartbeat reports the
  /// total.
  void read(const peer::record& x);

  /// Records how many bytes the peer has read, according to its heartbeat `x`.
  void confirmed(const heartbeat& x);

  /// True if this node has read so much unacknowledged data that it should send
  /// a heartbeat now, before the next regular one.
  bool owes_receipt() const {
    return unreported_ > unread_max_ / 4;
  }

private:
  struct of_lane {
    byte_vector open;
    std::size_t last_size = 0;
    std::uint64_t sent = 0, confirmed = 0, read = 0;
  };

  of_lane& at(peer::lane lane) {
    return lanes_[static_cast<std::size_t>(lane)];
  }

  byte_vector& buffer_of(peer::lane lane);
  void close(peer::lane lane);

  std::size_t unread_max_;
  std::size_t unreported_ = 0;
  peer::link_state link_;
  std::array<of_lane, peer::lane_count> lanes_;
  std::vector<peer::record> records_;
};

} // namespace jindou::cluster
