#pragma once

#include "cluster/member/proposals/proposal_router.hpp"
#include "cluster/member/reads/view_guard.hpp"
#include "cluster/member/roster.hpp"
#include "messages/peers/member_request.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace jindou::cluster {

/// Proposes changes of the member list and the target level to Raft group 0.
/// Any node proposes the changes that an operator requests. The leader of group
/// 0 also records the progress of each member: it has connected, it is a voter,
/// or it is removed.
class list_keeper {
public:
  list_keeper(roster& all, proposal_router& proposals, const view_guard& views)
      : roster_(all), proposals_(proposals), views_(views) {
    // nop
  }

  /// Starts a request. See `host::change`.
  void request(const member_request& what, reply_ptr<std::string> done);

  /// Completes the request if the new `roster::list` is its result.
  void on_new_list();

  /// Proposes the next change, if there is one. `status` returns the status of
  /// the cluster, against which a request is checked.
  void settle(const std::function<raft_snapshot()>& status);

  /// Fails the request with `stopping`.
  void abandon();

private:
  struct open_request {
    member_request what;
    reply_ptr<std::string> done;
    std::optional<std::int64_t> deadline = {};
    /// The list that was proposed for it, if any.
    std::optional<member_list> proposed = {};
  };

  void carry_out(const std::function<raft_snapshot()>& status);
  void respond(result<std::string> text);
  bool finalizes() const;
  errc propose(const member_list& x, feature_level target);
  bool advance_cluster(const hosted_replica& control,
                       const std::function<raft_snapshot()>& status);
  std::optional<member_list> list_of_sole_voter() const;
  std::optional<member_list> advanced_list();
  bool advance(listed_member& x);
  bool is_removed(node_id node) const;

  roster& roster_;
  proposal_router& proposals_;
  const view_guard& views_;
  std::optional<open_request> request_;
  // The earliest time for the next proposal that no operator has requested.
  std::int64_t next_advance_ = long_ago;
};

} // namespace jindou::cluster
