#pragma once

#include "messages/raft/raft_host.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <unordered_map>
#include <vector>

namespace jindou::cluster {

/// Holds new messages back while other senders are likely to follow, so that
/// one sync and one peer batch serve them all. Pure.
///
/// The number of *active* senders is the most that have recently waited for a
/// response at the same time. The wait ends when that many wait again. Names
/// would not do: a back end that sends one message after another can use many
/// channels and uids, but nobody follows while it waits.
class batch_wait {
public:
  using time_point = std::chrono::steady_clock::time_point;
  /// Identifies the actor of a channel.
  using sender_id = std::uint64_t;

  /// At 1,000 messages a second, this saves three of four syncs.
  static constexpr std::chrono::milliseconds wait_max{4};
  /// A number of senders counts for one to two such periods.
  static constexpr std::chrono::milliseconds activity_period{100};
  /// A larger batch saves little, and leaves the disk idle.
  static constexpr std::size_t entries_enough = 16;

  /// Takes a proposal. One that has no message ends the wait.
  void add(sender_id from, propose_ptr what, time_point now);

  /// Notes that a sender is about to get the response to a proposal.
  void note_response(sender_id to, std::uint64_t request);

  /// Returns when the wait ends at the latest, or nothing if it holds nothing.
  std::optional<time_point> due() const;

  /// Returns the held proposals in their order if the wait is over.
  std::vector<propose_ptr> take_due(time_point now);

  std::vector<propose_ptr> take_all();

private:
  void count_senders(time_point now);

  std::vector<propose_ptr> held_;
  std::size_t entries_ = 0;
  time_point due_;
  /// The newest request of each sender that waits for a response.
  std::unordered_map<sender_id, std::uint64_t> waiting_;
  /// The most senders in this period and in the one before.
  std::size_t senders_now_ = 0;
  std::size_t senders_before_ = 0;
  time_point period_end_;
};

} // namespace jindou::cluster
