#pragma once

#include "messages/basics/ids.hpp"
#include "messages/peers/peer_address.hpp"

#include <cstdint>
#include <string>

namespace jindou {

struct raft_snapshot;

/// An operator's request to change the member list or the target level. The
/// response is a text: it is empty if the change is committed, and otherwise
/// says why the request was rejected and what to do.
struct member_request {
  enum class what : std::uint8_t {
    add,
    remove,
    /// Accepts a new, empty data directory in place of the member's old one.
    replace,
    set_address,
    /// Cancels the `add`, `remove` or `replace` of a member.
    cancel,
    /// Raises the target level of the cluster, and creates its first member
    /// list if it has none.
    finalize,
  };

  what kind = what::add;
  /// The member. For `finalize`, it is the member that is left out, or 0.
  node_id node = 0;
  /// `add` and `set_address` need an address, and `replace` can have one. The
  /// port is 0 if there is none. The field `node` is ignored.
  peer::address address = {};
};

/// Returns the reason why stopping `node` would leave a Raft group without a
/// majority of voters that are up to date, are not stopping themselves, and are
/// linked to each other. Returns "" if the node can stop.
std::string why_not_stop(const raft_snapshot& cluster, node_id node);

} // namespace jindou
