#pragma once

#include "messages/peers/member_list.hpp"
#include "messages/peers/peer_address.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace jindou::cluster::link {

/// Decides which nodes this node connects to, when, and at which address. A
/// node dials the members with lower ids. While it has no link at all, it also
/// tries the other nodes that it knows, but rarely. They do not dial a node
/// that is not in their list, so it would never learn why it is alone.
class dial_schedule {
public:
  /// The ticks between two attempts to reach those other nodes.
  static constexpr std::uint32_t search_ticks = 20;

  /// What the peer transport knows at a tick.
  struct view {
    member_list_ptr list;
    /// True if at least one link is up.
    bool linked = false;
    /// True if nodes with higher ids may be dialled.
    bool may_probe = false;
  };

  /// `configured` holds the entries of `cluster.members`.
  dial_schedule(node_id self, std::vector<peer::address> configured);

  /// Returns the addresses to dial now. A node is not returned again until
  /// `ended` was called for it, so a new address never replaces a working link.
  std::vector<peer::address> tick(const view& now);

  /// Reports that the connection to `node` has become a link.
  void linked(node_id node);

  /// Reports that the attempt to reach `node`, or its connection, has ended.
  void ended(node_id node);

  /// True if so many attempts have failed that it is worth a log line. The
  /// first failures are normal when nodes start together.
  bool keeps_failing(node_id node) const;

private:
  struct target {
    /// The addresses, which are tried in turn. It is empty if the node is no
    /// longer dialled.
    std::vector<peer::address> addresses;
    /// True while a connection attempt is running or a connection exists.
    bool busy = false;
    /// The number of attempts since the last link or change of address.
    std::uint32_t attempts = 0;
  };

  std::vector<peer::address> addresses_of(node_id node,
                                          const member_list_ptr& list) const;
  bool is_due(node_id node, const target& x, const view& now) const;

  node_id self_;
  std::vector<peer::address> configured_;
  std::map<node_id, target> targets_;
  std::uint64_t ticks_ = 0, ticks_alone_ = 0;
};

} // namespace jindou::cluster::link
