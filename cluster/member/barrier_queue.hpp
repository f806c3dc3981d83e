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

/// Barriers that wait. In each of its groups one waits for an index from the
/// leader, then until that is applied here, then perhaps until it is in force.
/// Work is by what advances, never by what waits.
class barrier_queue {
public:
  /// How far one group is.
  struct progress {
    /// `commit` covers all that was committed when this round of beats left.
    std::uint64_t round = 0;
    raft::log_index commit = 0;
    raft::log_index applied = 0;
    raft::log_index in_force = 0;
  };

  using outcomes = std::vector<std::pair<reply_ptr<void>, errc>>;

  /// One for each user and channel that an election can keep waiting.
  static constexpr std::size_t waits_max = 1 << 20;

  explicit barrier_queue(std::size_t groups) : groups_(groups) {
    // nop
  }

  /// Adds a barrier that was asked for before the beats of `round` leave.
  /// Shape: at least one group; rounds and deadlines do not fall.
  /// Errors: `busy`.
  void add(std::span<const group_id> groups, bool in_force,
           reply_ptr<void> answer, std::uint64_t round, std::int64_t deadline);

  /// Returns whether a barrier now waits for nothing but other nodes.
  bool advance(group_id group, const progress& now);

  /// Fails those whose deadline has come; returns how many.
  std::size_t expire(std::int64_t now, errc why);

  /// Says whether a barrier of `round` needs the word of that group's leader.
  bool asks(group_id group, std::uint64_t round) const;

  bool empty() const {
    return tickets_.empty();
  }

  /// Returns what is to be answered.
  outcomes take() {
    return std::exchange(done_, {});
  }

private:
  struct ticket {
    reply_ptr<void> answer;
    std::int64_t deadline = 0;
    std::size_t unapplied = 0, open = 0; // groups
    bool in_force = false;
  };

  /// A ticket, and the round or index that it waits for.
  struct wait {
    std::uint64_t ticket = 0;
    std::uint64_t needs = 0;
  };

  struct of_group {
    std::deque<wait> unread, unapplied, unforced;
  };

  void finish(std::uint64_t id);

  std::vector<of_group> groups_;
  std::deque<ticket> tickets_;
  std::uint64_t first_ = 0; // id of the first ticket
  std::size_t waits_ = 0;
  outcomes done_;
};

} // namespace jindou::cluster
