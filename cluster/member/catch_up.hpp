#pragma once

#include "cluster/host_output.hpp"
#include "cluster/member/roster.hpp"

#include <cstddef>
#include <cstdint>
#include <list>
#include <vector>

namespace jindou::cluster {

/// Reads old log entries from the store for peers that lag behind. It reads no
/// faster than the peers accept the entries. If the store cannot supply them,
/// the request waits until the peer has installed a snapshot.
class catch_up {
public:
  explicit catch_up(roster& all) : roster_(all), failed_(all.options.groups) {
    // nop
  }

  /// Queues the request of a Raft core for old log entries. A later call of
  /// `deliver` passes the result to that Raft core.
  void need(const hosted_replica& x, const raft::fetch_need& what);

  /// Handles the store's response to a read that `read` has started.
  void fetched(const group_fetch& asked, const result<stored_entries>& got);

  /// Passes the log entries that were read to the Raft cores that requested
  /// them, if the entries can be sent to the peer now.
  void deliver();

  /// Starts store reads for waiting requests, up to the limit per peer.
  void read();

  /// Fills in `unavailable_entry` in the status for the peer `to`.
  void fill(const peer_node& to, member_status& status) const;

  void tick() {
    ++ticks_;
  }

  /// True if the store has recently failed to read entries of `group`.
  bool failed(group_id group) const {
    return ticks_ < failed_[group].recent_until;
  }

private:
  enum class stage : std::uint8_t { waiting, reading, read, failed, snapshot };

  struct request {
    group_fetch what;
    catch_up::stage stage = stage::waiting;
    stored_entries got = {};
    std::uint64_t retry = 0; // The tick at which a failed read is retried.
  };

  struct failures {
    // The tick until which the last failed read counts as recent.
    std::uint64_t recent_until = 0;
    unsigned in_a_row = 0;
  };

  peer_node* peer_of(const request& x);
  bool is_over(const request& x, const peer_node* to) const;

  roster& roster_;
  std::list<request> requests_;
  std::vector<failures> failed_; // Indexed by group id.
  std::uint64_t ticks_ = 0;
};

} // namespace jindou::cluster
