#pragma once

#include "cluster/host_output.hpp"
#include "cluster/member/roster.hpp"

#include <cstddef>
#include <cstdint>
#include <list>
#include <vector>

namespace jindou::cluster {

/// Reads old entries for peers that are behind, no faster than they take them.
class catch_up {
public:
  explicit catch_up(roster& all) : roster_(all), failed_(all.options.groups) {
    // nop
  }

  /// Takes the wish of a core, and answers it some time.
  void need(const hosted_replica& x, const raft::fetch_need& what);

  /// As in `host`.
  void fetched(const group_fetch& asked, const result<stored_entries>& got);

  /// Gives the cores what was read and can leave now.
  void deliver();

  /// Asks the store for more.
  void read();

  void tick() {
    ++ticks_;
  }

  /// Says whether the store has lately failed to give entries of a group.
  bool failed(group_id group) const {
    return ticks_ < failed_[group];
  }

private:
  enum class stage : std::uint8_t { waiting, reading, read, failed };

  struct request {
    group_fetch what;
    catch_up::stage stage = stage::waiting;
    stored_entries got = {};
    std::uint64_t retry = 0; // tick
  };

  peer_node* peer_of(const request& x);

  roster& roster_;
  std::list<request> requests_;
  std::vector<std::uint64_t> failed_; // by group: until which tick
  std::uint64_t ticks_ = 0;
};

} // namespace jindou::cluster
