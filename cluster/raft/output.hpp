#pragma once

#include "messages/log/store.hpp"
#include "messages/raft/raft.hpp"
#include "messages/raft/raft_peer.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::raft {

/// Entries to be applied, both ends included; `first` 0 = none.
struct apply_range {
  log_index first = 0, last = 0;
};

/// What somebody outside may want to hear about.
struct event {
  enum class what : std::uint8_t {
    leading,      ///< elected; proposals are refused until `ready`
    ready,        ///< the no-op of the term is committed and applied
    lost,         ///< leads no more
    leader_known, ///< has begun to follow `view::leader`
    members,      ///< the founding entry is in force here
  };
  event::what what = event::what::leading;
  term_t term = 0;
};

/// Applied entries that a peer lacks and memory holds no more: `first`, and as
/// many more up to `last` as fit into `bytes`.
struct fetch_need {
  replica_id to = 0;
  log_index first = 0, last = 0;
  std::size_t bytes = 0;
};

/// Everything that a core produced since the last `take`.
struct output {
  /// To be executed in order; reported by `persisted`.
  std::vector<log_job> persist;
  apply_range apply;
  std::vector<event> events;
  /// May leave at once: what has to wait for a job appears when that is done.
  std::vector<message> send;
  /// Each is answered once, by `fetched`.
  std::vector<fetch_need> fetch;
};

} // namespace jindou::raft
