#pragma once

#include "cluster/member/peer_codec.hpp"
#include "messages/peers/peer.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace jindou::cluster {

/// Gathers what all groups have to say to one peer in a turn into one parcel.
///
/// The HUB tells that a lane has closed some turns late, in which 33 groups
/// could send a window each. So what the peer has not read is bounded here,
/// too.
class peer_stream {
public:
  explicit peer_stream(std::size_t unread_bytes_max)
      : unread_max_(unread_bytes_max) {
    // nop
  }

  /// Returns whether what was under way is lost: the link is new, or gone.
  bool update(const peer::link_state& state);

  const peer::link_state& link() const {
    return link_;
  }

  /// Says whether the lane `append` or `request` takes more.
  bool open(peer::lane lane) const;

  void send(group_id group, const raft::message& x);
  void send(group_id group, std::span<const byte_span> proposals);

  /// Fills in what was read of the peer.
  void send(heartbeat& x);

  /// Appends the parcel of this turn, if there is anything to say.
  void seal(std::vector<peer::batch>& out);

  /// Counts a record of the peer as read.
  void read(const peer::record& x);

  /// Takes the peer's word for what it has read.
  void confirmed(const heartbeat& x);

  /// So much was read that the peer should not wait for the next regular beat.
  bool owes_receipt() const {
    return untold_ > unread_max_ / 4;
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

  byte_vector& room_in(peer::lane lane);
  void close(peer::lane lane);

  std::size_t unread_max_;
  std::size_t untold_ = 0;
  peer::link_state link_;
  std::array<of_lane, peer::lane_count> lanes_;
  std::vector<peer::record> records_;
};

} // namespace jindou::cluster
