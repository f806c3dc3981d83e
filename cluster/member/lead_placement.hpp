#pragma once

#include "cluster/member/catch_up.hpp"
#include "cluster/member/lead_backoff.hpp"
#include "cluster/member/lead_choice.hpp"
#include "cluster/member/roster.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace jindou::cluster {

/// Decides when to transfer the leadership of a group. It moves leadership to
/// the default leader of the group, to the node that an operator has chosen,
/// and away from a node that is stopping, unhealthy or far from the others.
class lead_placement {
public:
  lead_placement(roster& all, const catch_up& old_entries);

  /// `transfer` makes node `to` the leader of `group`. `hand_over` moves all
  /// leaderships of this node to other nodes. For the details and errors, see
  /// `host::transfer` and `host::hand_over`.
  void transfer(group_id group, node_id to, reply_ptr<void> done);
  void hand_over(reply_ptr<void> done);

  /// Sets the profile of this node, which says which webhooks it can deliver.
  void advertise(const member_profile_ptr& own) {
    roster_.profile = own;
  }

  /// Learns from a peer's last heartbeat which leader an operator has chosen
  /// for each group. A newer choice replaces the one that this node knows.
  void heard(const peer_node& from);

  void tick();

  /// Starts a leadership transfer in each group that should have a different
  /// leader. Responds to the transfer requests that have finished or timed out.
  void settle();

  /// Fails all pending requests with `stopping`.
  void abandon();

  /// Fills in two fields of the group's part of an outgoing heartbeat: the
  /// leader that an operator has chosen (`wish`), and whether this node refuses
  /// to lead the group (`declines`).
  void fill(const hosted_replica& x, group_row& row) const;

  /// True if this node should not lead any group, because it is stopping or
  /// unhealthy.
  bool unfit() const {
    return unfit_;
  }

  /// Returns the number of peers whose `lead_backoff` has not elapsed.
  std::size_t waiting_peers() const;

private:
  struct of_group {
    lead_wish wish;
    /// Until this tick, `wish` counts as an operator's pending request.
    std::uint64_t requested_until = 0;
    /// The term of the last transfer attempt. A failed transfer blocks the
    /// group for a second, so it is not repeated immediately in the same term.
    raft::term_t tried_in = 0;
    // The target of that attempt.
    node_id tried = 0;
    // The first tick at which a transfer may be retried.
    std::uint64_t retry = 0;
    // The last tick at which this node did not lead the group.
    std::uint64_t followed_at = 0;
  };

  struct of_member {
    node_id node = 0;
    /// The number of peers that the member reaches (-1 if it is unhealthy), and
    /// the tick at which this number last changed.
    int hears = -1;
    std::uint64_t since = 0;
    lead_backoff backoff = {};
    /// True if the last heartbeat said `unfit`, as it does before a stop.
    bool announced = false;
    /// See `contender`.
    bool ready = false;
    distance away = distance::unknown;
  };

  /// A pending request to transfer one leadership. If `to` is 0, it is a
  /// request to hand over all leaderships.
  struct request {
    reply_ptr<void> done;
    group_id group = 0;
    node_id to = 0;
    std::optional<std::int64_t> deadline = {};
  };

  void wish(group_id group, node_id node);
  void adopt(group_id group, lead_wish x);
  lead_backoff::peer_state state_of(const peer_node& p) const;
  void measure_distances();
  bool is_ready(const peer_node& p) const;
  bool has_worse_clock() const;
  void assess();
  void place(hosted_replica& x);
  bool is_last_resort(const peer_node& p) const;
  contender contender_of(const hosted_replica& x, const peer_node& p) const;
  bool declines(const hosted_replica& x) const;
  std::optional<errc> outcome_of(request& x);
  bool transferred(const request& x);
  bool handed_over();

  roster& roster_;
  const catch_up& catch_up_;
  std::vector<of_group> groups_;
  // Indexed by place.
  std::array<of_member, cluster_members_max> members_;
  std::vector<request> requests_;
  std::uint64_t ticks_ = 0;
  // The number of consecutive ticks in which this node was far.
  std::uint64_t far_ticks_ = 0;
  // The number of the first heartbeat that tells the peers that this node is
  // giving away all its leaderships. It is 0 if the node is not doing that.
  std::uint64_t leaving_ = 0;
  bool unfit_ = false;
  bool due_ = true;
};

} // namespace jindou::cluster
