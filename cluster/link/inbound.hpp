#pragma once

#include "cluster/link/bounds.hpp"
#include "cluster/link/frame.hpp"
#include "messages/basics/result.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// The receiving side of the connection to one node. It reassembles fragments
/// into batches of records. It also does flow control: the peer may send more
/// bytes only when this node has processed earlier ones. The object outlives a
/// connection, so unprocessed bytes from an earlier connection still count
/// against the limit.
class inbound {
public:
  /// `wake` is called each time another quarter of a flow control window has
  /// been processed, so that the caller can allow the peer to send more. It
  /// runs on the thread that processed the data.
  inbound(const bounds& limits, std::function<void()> wake);

  /// Resets the byte counts for a new link and discards any incomplete record.
  void restart();

  /// Reassembles the received `pieces` into records and groups them into
  /// batches, one per receiving service and lane (stream within the
  /// connection). The caller fills in the sending node and the connection
  /// number (`epoch`) of each batch.
  /// Errors: the reason why the link must be closed.
  result<std::vector<peer::batch>, std::string>
  receive(std::vector<piece> pieces);

  /// Returns the flow control limits for the next outgoing frame, which tell
  /// the peer how much it may send. Records these limits as granted.
  const lane_bytes& grant();

  /// True if a flow control limit has grown by at least a quarter of its window
  /// since it was last sent. It is then worth sending a frame only to tell the
  /// peer.
  bool grant_due() const;

  /// Returns the number of bytes that were received but not processed yet, for
  /// each lane (stream within the connection).
  lane_bytes held() const;

private:
  struct tally;
  class receipt;

  lane_bytes limits() const;
  /// Reassembles a record that was split across frames, by joining the fragment
  /// `x` with the earlier ones. Returns true if `x` now holds the complete
  /// record.
  bool join(piece& x);
  void attach_credit(peer::batch& to);

  bounds bounds_;
  std::shared_ptr<tally> processed_;
  /// The byte counts for flow control. `taken_` counts the bytes received on
  /// all connections so far, and `received_` those on the current one.
  /// `granted_` is the limit that was last sent to the peer.
  lane_bytes taken_{}, received_{}, granted_{};
  byte_vector begun_;
};

} // namespace jindou::cluster::link
