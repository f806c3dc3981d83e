#pragma once

#include "cluster/link/handshake.hpp"

#include <string>

/// The rules that decide whether two nodes may be linked. If one of them has a
/// member list, the newer list decides. Otherwise both must have the same
/// `cluster.members`.
namespace jindou::cluster::link {

/// Returns the reason why the two nodes must not be linked, or "" if they may
/// be. Both nodes compute the same text.
std::string objection(const handshake& a, const handshake& b);

/// Returns the reason to close an existing link after the member list or the
/// range of levels in `own` has changed, or "". `other` is the handshake that
/// was accepted for the link, so its log positions are out of date.
std::string objection_to_link(const handshake& own, const handshake& other);

/// Compares the new handshake `fresh` with `former`, the last accepted
/// handshake with the same node id. Returns the reason to reject `fresh`, or
/// "". This detects duplicate node ids and data directories that were copied or
/// rolled back.
/// Shape: `objection` has already accepted `own` and `fresh`.
std::string objection_to_successor(const handshake& own,
                                   const handshake& former,
                                   const handshake& fresh,
                                   bool former_is_linked);

/// Detects that a node runs on an older copy of its data directory, or on a new
/// one, in which it is the only voter of a group. True if `other` knows that
/// the group has other members. Any write that `own` acknowledged would be
/// lost.
bool is_rolled_back(const handshake& own, const handshake& other);

/// True if `own` may take over the member list of `other` even though the two
/// nodes are not linked. A removed node learns of its removal in this way.
bool trusts_list_of(const handshake& own, const handshake& other);

} // namespace jindou::cluster::link
