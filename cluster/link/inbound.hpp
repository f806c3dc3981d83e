#pragma once

#include "cluster/link/bounds.hpp"
#include "cluster/link/frame.hpp"
#include "messages/basics/result.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// The receiving side of the link to one node. It assembles pieces into
/// batches, and grants credit when the services have processed them. The object
/// outlives a connection, so unprocessed bytes from an earlier link reduce the
/// credit of the next one.
class inbound {
public:
  /// `wake` is called each time another quarter of a lane's window has been
  /// processed. It runs on the thread that processed the batch.
  inbound(const bounds& limits, std::function<void()> wake);

  /// Resets the byte counts for a new link and discards any incomplete record.
  void restart();

  /// Returns one batch for each combination of service and lane in `pieces`.
  /// The caller fills in the node and the epoch.
  /// Errors: the reason why the link must be closed.
  result<std::vector<peer::batch>, std::string>
  receive(std::vector<piece> pieces);

  /// Returns the credit limits to put into the next frame, and records them as
  /// granted.
  const lane_bytes& grant();

  /// True if enough new credit is available (a quarter of a window) to justify
  /// sending a frame only for it.
  bool grant_due() const;

  /// Returns the number of bytes in each lane that were received but not
  /// processed yet.
  lane_bytes held() const;

private:
  struct tally;
  class receipt;

  lane_bytes limits() const;
  /// Joins `x` with the earlier pieces of its record. Returns true if `x` now
  /// holds the complete record.
  bool join(piece& x);
  void attach_credit(peer::batch& to);

  bounds bounds_;
  std::shared_ptr<tally> processed_;
  /// Byte counts for each lane. `taken_` counts the bytes received on all links
  /// so far, and `received_` those on the current link. `granted_` is the limit
  /// that was last sent to the peer.
  lane_bytes taken_{}, received_{}, granted_{};
  byte_vector begun_;
};

} // namespace jindou::cluster::link
