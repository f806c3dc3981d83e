#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/log/proposal_marks.hpp"
#include "messages/raft/raft_host.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <tuple>
#include <vector>

namespace jindou::cluster {

/// The proposal queue of one group: the records that this node has proposed and
/// that are not yet committed. Each record gets a number and is sent to the
/// current leader as often as necessary. The group applies each number once and
/// in order, so an election delays proposals but does not fail them.
class proposal_line {
public:
  /// Identifies a ready leader by its term, and the connection to it by its
  /// epoch.
  struct route {
    raft::term_t term = 0;
    std::uint64_t epoch = 0;

    bool operator==(const route&) const = default;
  };

  /// If the leader appends none of the sent records for this many ticks, they
  /// are considered lost and are sent again.
  static constexpr unsigned stall_ticks = 4;

  proposal_line(node_id node, std::uint64_t boot, unsigned stall = stall_ticks);

  /// Numbers the records of a proposal and adds them to the end of the queue.
  /// Shape: `what->ends` holds the end offset of each record. `deadline` never
  /// decreases from one call to the next.
  void add(propose_ptr what, std::int64_t deadline);

  /// Returns the next proposal whose deadline has passed, or null. The caller
  /// must respond to it with `unknown`. No-ops with the same numbers replace
  /// its records in the queue, so a record that has not reached a log yet is
  /// never applied.
  std::shared_ptr<const propose> expire(std::int64_t now);

  /// Sets the route to the leader. If the route has changed, all uncommitted
  /// records are sent again.
  void aim(route to);

  /// Fills `out` with the next unsent records. The first record is always
  /// included, and further ones as far as the limits allow.
  void peek(std::size_t entries_max, std::size_t bytes_max,
            std::vector<byte_span>& out) const;

  /// Records that the first `count` records from `peek` were sent.
  void sent(std::size_t count);

  /// Handles the number of this node's last proposal in the leader's log, as
  /// reported in the leader's heartbeat.
  void taken(std::uint64_t number);

  void tick();

  /// Handles a committed record with this proposal `number`, which is item `at`
  /// of `request`. If the record is from this queue, adds its proposer to
  /// `request`. Returns the deadline of the proposal if this was its last
  /// record and it has not expired.
  std::optional<std::int64_t> committed(std::uint64_t number,
                                        apply_order& request, std::uint32_t at);

  /// True if `number` belongs to this node, but this process has not sent it
  /// and it is not from an earlier boot. This means that the data directory was
  /// replaced with an old copy.
  bool usurped_by(std::uint64_t number) const;

  bool has_unsent() const {
    return sent_ < last_.count;
  }

  /// True if the first proposal in the queue has passed its deadline.
  bool overdue() const {
    return expired_ > 0;
  }

  /// True if a proposer still waits for a response.
  bool awaited() const {
    return expired_ < items_.size();
  }

  std::size_t entries() const {
    return last_.count - committed_;
  }

  std::size_t bytes() const {
    return bytes_;
  }

  /// Returns the state that, together with the proposals, determines the future
  /// behaviour. The exhaustive search in the tests uses it to recognise states.
  auto state() const {
    return std::tie(last_.boot, last_.count, committed_, taken_, sent_,
                    furthest_, expired_, stalled_, route_.term, route_.epoch);
  }

private:
  struct item {
    std::shared_ptr<const propose> what;
    std::uint64_t first = 0;
    std::int64_t deadline = 0;
  };

  void number(propose& what, std::uint64_t first, record::kind kind) const;

  std::deque<item> items_;
  // The number of expired proposals. They are at the front of `items_`.
  std::size_t expired_ = 0;
  std::size_t bytes_ = 0;
  // The counts of the last record that is committed, that is in the leader's
  // log, that was sent in the current attempt, and that was ever sent. Each
  // value is less than or equal to the next.
  std::uint64_t committed_ = 0, taken_ = 0, sent_ = 0, furthest_ = 0;
  proposal_number last_;
  route route_;
  unsigned stall_;
  unsigned stalled_ = 0;
};

/// Filters the proposals that a leader has received. `appended` holds the last
/// number of each node in the log. Removes duplicates and out-of-order records
/// from `records`, and advances `appended` for the remaining ones.
void keep_next(proposal_marks& appended, std::vector<byte_span>& records);

} // namespace jindou::cluster
