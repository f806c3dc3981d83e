#pragma once

#include "cluster/link/bounds.hpp"
#include "cluster/link/frame.hpp"
#include "messages/basics/result.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// The receiving half of the links to one node: makes parcels of pieces, and
/// gives credit for what is worked off. What an earlier link has left counts.
class inbound {
public:
  /// `wake` is called by whoever has worked off another quarter of a window.
  inbound(const bounds& limits, std::function<void()> wake);

  /// A new link counts from 0.
  void restart();

  /// Returns one parcel for each service and lane, without node and epoch.
  /// Errors: why the link must end.
  result<std::vector<peer::batch>, std::string>
  receive(std::vector<piece> pieces);

  /// Returns the limits for a frame that leaves now.
  const lane_bytes& grant();

  /// Says whether there is so much credit to give that it is worth a frame.
  bool grant_due() const;

  /// What has come and is not worked off.
  lane_bytes held() const;

private:
  struct tally;
  class receipt;

  lane_bytes limits() const;
  /// Returns whether `x` is a whole record now.
  bool join(piece& x);
  void attach_credit(peer::batch& to);

  bounds bounds_;
  std::shared_ptr<tally> worked_off_;
  /// Over all links; on this one; and what the other side was last told.
  lane_bytes taken_{}, received_{}, granted_{};
  byte_vector begun_;
};

} // namespace jindou::cluster::link
