#pragma once

#include "cluster/member/catch_up.hpp"
#include "cluster/member/changes/list_keeper.hpp"
#include "cluster/member/digest_table.hpp"
#include "cluster/member/lead_placement.hpp"
#include "cluster/member/proposals/proposal_router.hpp"
#include "cluster/member/readiness.hpp"
#include "cluster/member/reads/view_guard.hpp"
#include "cluster/member/roster.hpp"
#include "cluster/member/snapshots/snapshot_receiver.hpp"
#include "cluster/member/snapshots/snapshot_sender.hpp"
#include "cluster/replica_set.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace jindou::cluster {

/// Connects the Raft replicas of this node to those on other nodes. A single
/// node has no such object. After each batch of inputs, it runs its components
/// in a fixed order: proposal forwarding, catch-up of lagging peers, member
/// changes, leader placement, read leases and snapshots.
class member : replica_set::observer {
public:
  /// Creates the member and adds a replica to `replicas` for each of `groups`.
  member(replica_set& replicas, const member_options& options,
         std::vector<restored_group> groups);

  member(const member&) = delete;
  member& operator=(const member&) = delete;

  /// `begin_flush` and `end_flush` together process the inputs received so far
  /// and produce the messages for the peers. The caller adds new proposals
  /// between the two calls.
  void begin_flush(moment now);
  void end_flush();

  proposal_router& proposals() {
    return proposals_;
  }

  lead_placement& leads() {
    return leads_;
  }

  list_keeper& list() {
    return list_;
  }

  snapshot_sender& snapshots_out() {
    return sender_;
  }

  snapshot_receiver& snapshots_in() {
    return receiver_;
  }

  // -- functions documented in `host` -----------------------------------------

  void link(const peer::link_state& state);
  void receive(const peer::batch& what);

  void learn(const member_list_ptr& list);

  void installed(group_id group, const result<raft::restored>& got);
  void applied(const applied_to& what);
  void tick();
  void abandon();
  raft_snapshot snapshot() const;

  void await(const barrier& what) {
    views_.await(what);
  }

  void fetched(const group_fetch& asked, const result<stored_entries>& got) {
    catch_up_.fetched(asked, got);
  }

  std::size_t ready_groups() const {
    return readiness_.ready_groups();
  }

  feature_level target_level() const {
    return roster_.target_level;
  }

private:
  struct of_group {
    digest_table digests;
    applied_to digested = {};
    /// The term and index of the last `append_ok` that this replica sent.
    std::pair<raft::term_t, raft::log_index> acknowledged = {};
    raft::term_t led_in = 0; // The last term in which a leader was known.
    unsigned quarantined_ticks = 0;
    /// The version of the last member list that was written with entries of
    /// this group. See `log_job::member_list`.
    std::uint64_t stored_list = 0;
  };

  void before_take(hosted_replica& x) override;
  void after_take(hosted_replica& x, raft::output& got) override;
  bool on_apply_request(hosted_replica& x, apply_order& request) override;

  bool takes_part(const hosted_replica& x) const;
  void add_replica(restored_group from);
  void on_link(peer_node& p, const peer::link_state& state);
  void accept_replicas(peer_node& p);
  void forget(group_id group, member_place who);
  void reseat();
  void learn_target(feature_level level);
  void send_status(peer_node& to);
  bool on_status(peer_node& from, byte_span bytes);
  bool on_record(peer_node& from, const peer::record& x);
  bool on_messages(const peer_node& from, byte_span bytes);
  bool on_heartbeat(peer_node& from, byte_span bytes);
  bool on_row(peer_node& from, hosted_replica& x);
  void compare(member_place who, const applied_to& what);
  void send_heartbeat(peer_node& to);
  void judge();
  void return_credit();

  roster roster_;
  readiness readiness_;
  proposal_router proposals_;
  view_guard views_;
  catch_up catch_up_;
  lead_placement leads_;
  list_keeper list_;
  snapshot_sender sender_;
  snapshot_receiver receiver_;
  std::vector<of_group> groups_;
  /// The links that are up. A link can be older than its node's entry in the
  /// member list.
  std::map<node_id, peer::link_state> links_;
  /// The flow control tokens of the batches that have just arrived from peers.
  /// Destroying a token lets its peer send more data. `end_flush` moves each
  /// token to `credit_`, where it waits until all disk writes queued so far are
  /// durable.
  std::vector<std::shared_ptr<const void>> new_credit_;
  std::deque<std::pair<std::uint64_t, std::shared_ptr<const void>>> credit_;
  heartbeat scratch_; // A temporary buffer, reused to avoid allocations.
  std::uint64_t ticks_ = 0;
  bool ticked_ = false;
  bool status_due_ = true;
  bool removed_ = false;
};

} // namespace jindou::cluster
