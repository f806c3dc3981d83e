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

/// What this node has proposed to one group and not yet seen committed. Records
/// are numbered and go to whoever leads, as often as it takes: a group carries
/// out each number once and in order, so an election is a pause, not an error.
class proposal_line {
public:
  /// A ready leader and the way to it.
  struct route {
    raft::term_t term = 0;
    std::uint64_t epoch = 0;

    bool operator==(const route&) const = default;
  };

  /// A leader that has taken nothing for so many ticks has dropped the rest.
  static constexpr unsigned stall_ticks = 4;

  proposal_line(node_id node, std::uint64_t boot, unsigned stall = stall_ticks);

  /// Numbers the records and puts them behind all others.
  /// Shape: `ends` cuts the block into records; deadlines do not fall.
  void add(propose_ptr what, std::int64_t deadline);

  /// Returns a proposal whose deadline has come, to be answered `unknown`.
  /// No-ops take its numbers: what is in no log by now never shows up.
  std::shared_ptr<const propose> expire(std::int64_t now);

  /// Sends everything again if the route is another than before.
  void aim(route to);

  /// Fills `out` with the next records to send: one, and more as they fit.
  void peek(std::size_t entries_max, std::size_t bytes_max,
            std::vector<byte_span>& out) const;

  /// So many of them have left.
  void sent(std::size_t count);

  /// The leader's beat names the last number of this node in its log.
  void taken(std::uint64_t number);

  void tick();

  /// Takes the number of item `at` of `order`, which apply will carry out,
  /// and names its origin there if it is of this line. Returns the deadline of
  /// a proposal that is complete with it.
  std::optional<std::int64_t> committed(std::uint64_t number,
                                        apply_order& order, std::uint32_t at);

  /// Says whether a number is of this node, yet of no earlier boot and not sent
  /// by this one. The directory was rolled back then.
  bool usurped_by(std::uint64_t number) const;

  bool has_unsent() const {
    return sent_ < last_.count;
  }

  /// The first in the line has met its deadline.
  bool overdue() const {
    return expired_ > 0;
  }

  /// Somebody waits for an answer.
  bool awaited() const {
    return expired_ < items_.size();
  }

  std::size_t entries() const {
    return last_.count - committed_;
  }

  std::size_t bytes() const {
    return bytes_;
  }

  /// What decides its future, given the proposals: for a search.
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
  std::size_t expired_ = 0; // the first items
  std::size_t bytes_ = 0;
  // Counts, none above the next.
  std::uint64_t committed_ = 0, taken_ = 0, sent_ = 0, furthest_ = 0;
  proposal_number last_;
  route route_;
  unsigned stall_;
  unsigned stalled_ = 0;
};

/// The leader's end of all lines: keeps of `records` those that will be carried
/// out behind a log with these marks, and counts them.
void keep_next(proposal_marks& appended, std::vector<byte_span>& records);

} // namespace jindou::cluster
