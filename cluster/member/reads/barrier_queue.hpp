#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <utility>
#include <vector>

namespace jindou::cluster {

/// The pending read barriers. A read barrier delays a read until this node has
/// caught up with the leaders of some Raft groups. In each group, the barrier
/// first waits for the leader's commit index, then until this node has applied
/// that index, and optionally until the index is visible on all nodes. The cost
/// of an update depends only on the barriers that advance, not on the number
/// that wait.
class barrier_queue {
public:
  /// How far one Raft group has committed and applied its log. Waiting read
  /// barriers are compared with these values to see whether they can finish.
  struct progress {
    /// Says how recent `commit` is. `commit` includes every entry that was
    /// committed when this node sent its heartbeats with this number.
    std::uint64_t round = 0;
    raft::log_index commit = 0;
    raft::log_index applied = 0;
    raft::log_index visible_index = 0;
  };

  using outcomes = std::vector<std::pair<reply_ptr<void>, errc>>;

  /// The capacity of the queue. A read barrier counts once for each Raft group
  /// that it waits for. The limit is high enough for every user and channel to
  /// wait in one group during an election.
  static constexpr std::size_t waits_max = 1 << 20;

  explicit barrier_queue(std::size_t groups) : groups_(groups) {
    // nop
  }

  /// Adds a read barrier that responds to `answer` when this node has caught up
  /// in all `groups`. `round` is the number of the next heartbeats that this
  /// node will send. If `until_visible` is true, the barrier also waits until
  /// the commit index is visible on all nodes.
  /// Shape: `groups` is not empty. `round` and `deadline` never decrease from
  /// one call to the next.
  /// Errors: the barrier fails with `busy` if the queue is full.
  void add(std::span<const group_id> groups, bool until_visible,
           reply_ptr<void> answer, std::uint64_t round, std::int64_t deadline);

  /// Updates the read barriers that wait for `group` with the group's progress
  /// `now`. Returns true if this node has just caught up in all groups of a
  /// barrier, and the barrier now waits only for other nodes.
  bool advance(group_id group, const progress& now);

  /// Fails each barrier whose deadline has passed with the error `why`. Returns
  /// their number.
  std::size_t expire(std::int64_t now, errc why);

  /// True if this node must ask the leader of `group` for its commit index,
  /// because a read barrier that was added with heartbeat number `round` still
  /// waits for that index.
  bool asks(group_id group, std::uint64_t round) const;

  bool empty() const {
    return tickets_.empty();
  }

  /// Removes and returns the finished barriers with their results.
  outcomes take() {
    return std::exchange(done_, {});
  }

private:
  struct ticket {
    reply_ptr<void> answer;
    std::int64_t deadline = 0;
    // `unapplied` counts the Raft groups in which this node has not yet caught
    // up for this read barrier. `open` counts the groups in which the barrier
    // still waits for anything.
    std::size_t unapplied = 0, open = 0;
    bool until_visible = false;
  };

  /// What one read barrier waits for in one Raft group. `ticket` is the id of
  /// the barrier. `needs` is a heartbeat number while the leader's commit index
  /// is unknown, and that log index afterwards.
  struct wait {
    std::uint64_t ticket = 0;
    std::uint64_t needs = 0;
  };

  struct of_group {
    std::deque<wait> without_index, unapplied, not_visible;
  };

  void finish(std::uint64_t id);

  std::vector<of_group> groups_;
  std::deque<ticket> tickets_;
  std::uint64_t first_ = 0; // The id of the oldest read barrier in `tickets_`.
  std::size_t waits_ = 0;
  outcomes done_;
};

} // namespace jindou::cluster
