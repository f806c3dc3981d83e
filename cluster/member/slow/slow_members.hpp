#pragma once

#include "cluster/member/roster.hpp"

/// Finds the members that a Raft group is better off without as its leader. A
/// member counts as slow only while a majority of the voters is not.
namespace jindou::cluster {

/// Updates the pace of each link and of the store. Call this once per tick.
void measure_paces(roster& all);

/// Sends the report of this node to `to`, if it has changed.
void report_pace(const roster& all, peer_node& to);

/// True if `p` is late for this node, and for a majority of the voters of `x`.
bool has_slow_link(const roster& all, const hosted_replica& x,
                   const peer_node& p);

/// True if the store of this node is slow, and those of a majority of the
/// voters of `x` are not.
bool has_slow_store(const roster& all, const hosted_replica& x);

/// True if any member reports that the link or the store of `p` is slow.
bool is_suspected(const roster& all, const peer_node& p);

/// True if the replica `x` must ignore a message of `p`, because it would make
/// or keep a slow member the leader. Raft allows the loss of any message.
bool helps_slow_leader(const roster& all, const hosted_replica& x,
                       const peer_node& p, raft::message::what kind);

} // namespace jindou::cluster
