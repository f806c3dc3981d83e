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

/// The pending read barriers. In each of its groups, a barrier passes through
/// up to three stages. It waits for a commit index from the leader, then until
/// this node has applied that index, and optionally until the index is visible
/// on all nodes. The cost of an update depends only on the barriers that
/// advance, not on the number that wait.
class barrier_queue {
public:
  /// The current progress of one group, against which its barriers are checked.
  struct progress {
    /// The number of a heartbeat round. `commit` includes every entry that was
    /// committed when the heartbeats of this round were sent.
    std::uint64_t round = 0;
    raft::log_index commit = 0;
    raft::log_index applied = 0;
    raft::log_index visible_index = 0;
  };

  using outcomes = std::vector<std::pair<reply_ptr<void>, errc>>;

  /// The maximum number of waits, where a barrier counts once for each of its
  /// groups. It allows one wait for each user and channel that an election can
  /// block.
  static constexpr std::size_t waits_max = 1 << 20;

  explicit barrier_queue(std::size_t groups) : groups_(groups) {
    // nop
  }

  /// Adds a barrier that was requested before the heartbeats of `round` are
  /// sent. If `until_visible` is true, the barrier also waits until the commit
  /// index is visible on all nodes.
  /// Shape: `groups` is not empty. `round` and `deadline` never decrease from
  /// one call to the next.
  /// Errors: the barrier fails with `busy` if the queue is full.
  void add(std::span<const group_id> groups, bool until_visible,
           reply_ptr<void> answer, std::uint64_t round, std::int64_t deadline);

  /// Advances the barriers of `group`. Returns true if a barrier has just been
  /// applied locally in all its groups and now waits only for other nodes.
  bool advance(group_id group, const progress& now);

  /// Fails each barrier whose deadline has passed with the error `why`. Returns
  /// their number.
  std::size_t expire(std::int64_t now, errc why);

  /// True if a barrier added in `round` still needs the commit index from the
  /// leader of `group`.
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
    // The number of groups in which the barrier is not yet applied locally, and
    // the number in which it is not yet finished.
    std::size_t unapplied = 0, open = 0;
    bool until_visible = false;
  };

  /// A barrier's wait in one group: the id of its ticket, and the heartbeat
  /// round or log index that it needs.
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
  std::uint64_t first_ = 0; // The id of the first ticket in `tickets_`.
  std::size_t waits_ = 0;
  outcomes done_;
};

} // namespace jindou::cluster
