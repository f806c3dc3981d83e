#pragma once

#include "cluster/member/proposal_line.hpp"
#include "cluster/member/roster.hpp"

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace jindou::cluster {

/// The proposals of a member: a line for each group, which goes to its leader;
/// and, where this node leads, the end of everybody's lines.
class proposal_router {
public:
  explicit proposal_router(roster& all);

  /// Takes what the store knows of a group.
  void restore(const restored_group& from);

  /// Puts a well-formed proposal into its line.
  /// Errors: `not_leader`, `unavailable`, `busy`: it has no number then.
  errc add(const propose_ptr& what);

  /// Keeps a record of proposals for `route`.
  void receive(peer_node& from, shared_bytes body) {
    received_.emplace_back(&from, std::move(body));
  }

  /// Takes the row of a group's ready leader.
  void heard(const hosted_replica& x, const peer_node& leader);

  /// Appends what has come, and appends or sends what waits in the lines.
  void route();

  /// Walks committed entries as apply will, and names the origins of the own.
  void committed(apply_order& order);

  /// Answers `unknown` to all whose deadline is at or before `now`.
  void expire(std::int64_t now);

  void tick();

  /// Returns the last number of `node` in the log of a ready leader.
  std::uint64_t taken(const hosted_replica& x, node_id node);

  /// Records in the line of a group.
  std::size_t waiting(group_id group) const {
    return groups_[group].line.entries();
  }

  /// Somebody waits for an answer.
  bool awaited() const;

private:
  struct of_group {
    proposal_line line;
    proposal_marks committed = {};
    proposal_marks appended = {}; // of a leader, in the term `led`
    raft::term_t led = 0;
    message_id last_id = 0;             // of a committed message
    std::size_t entries = 0, bytes = 0; // as counted in the sums
  };

  void route(hosted_replica& x);
  bool append(hosted_replica& to, std::vector<byte_span>& records);
  proposal_marks& appended(const hosted_replica& x);
  void count(of_group& x);

  roster& roster_;
  std::vector<of_group> groups_;
  std::vector<std::pair<peer_node*, shared_bytes>> received_;
  group_proposals scratch_;         // kept for its memory
  std::vector<std::uint32_t> ends_; // likewise
  std::size_t entries_ = 0, bytes_ = 0;
  std::size_t turn_ = 0;
  bool usurped_ = false;
};

} // namespace jindou::cluster
