#pragma once

#include "cluster/member/catch_up.hpp"
#include "cluster/member/lead_choice.hpp"
#include "cluster/member/roster.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace jindou::cluster {

/// Moves leads: to where they belong, to where an operator wants them, and away
/// from a node that stops or is in trouble.
class lead_placement {
public:
  lead_placement(roster& all, const catch_up& old_entries);

  /// As in `host`.
  void transfer(group_id group, node_id to, reply_ptr<void> done);
  void hand_over(reply_ptr<void> done);

  /// Takes the wishes in a peer's last beat.
  void heard(const peer_node& from);

  void tick();

  /// Begins the transfers that are due, and answers who waits for some.
  void settle();

  /// Answers all who wait.
  void abandon();

  /// Fills in what a beat says of leads.
  void fill(const hosted_replica& x, group_row& row) const;

  /// Says whether this node should lead nothing.
  bool unfit() const {
    return unfit_;
  }

private:
  struct of_group {
    lead_wish wish;
    /// A transfer that fails stops the group for a second: not again at once.
    raft::term_t tried_in = 0;
    std::uint64_t retry = 0; // tick
  };

  /// Since which tick a member has been fit and heard as many as it does.
  struct steadiness {
    int hears = -1;
    std::uint64_t since = 0;
  };

  /// A transfer, or with `to` 0 a hand-over.
  struct request {
    reply_ptr<void> done;
    group_id group = 0;
    node_id to = 0;
    std::optional<std::int64_t> deadline = {};
  };

  void wish(group_id group, node_id node);
  void assess();
  void place(hosted_replica& x);
  contender contender_of(const hosted_replica& x, const peer_node& p) const;
  bool declines(const hosted_replica& x) const;
  std::optional<errc> outcome_of(request& x);
  bool transferred(const request& x);
  bool handed_over();

  roster& roster_;
  const catch_up& catch_up_;
  std::vector<of_group> groups_;
  std::array<steadiness, members_max> steady_;
  std::vector<request> requests_;
  std::uint64_t ticks_ = 0;
  std::uint64_t leaving_ = 0; // since this round of beats
  bool unfit_ = false;
  bool due_ = true;
};

} // namespace jindou::cluster
