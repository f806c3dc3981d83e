#pragma once

#include "cluster/raft/output.hpp"
#include "messages/log/store.hpp"
#include "messages/peers/peer.hpp"
#include "messages/raft/raft_host.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace jindou::cluster {

/// A request to read old entries of a group from the store, for a peer that
/// lacks them.
struct group_fetch {
  group_id group = 0;
  raft::fetch_need need;
};

/// A problem that the host reports to the operator in a log line.
struct host_alarm {
  enum class what : std::uint8_t {
    /// The state digest at entry `index` differs between this node and `node`.
    digest_differs,
    /// A majority has a different state digest than this replica, so the
    /// replica is quarantined.
    digest_odd,
    unreadable, ///< `node` needs entry `index`, but the store cannot read it.
    /// `node` has sent an invalid record. This is reported once per connection.
    bad_record,
    /// The log has proposals that this node numbered with boot number `index`,
    /// but that its data directory does not know about. The directory is an old
    /// copy.
    boot_behind,
  };
  what kind = what::digest_differs;
  group_id group = 0;
  node_id node = 0;
  std::uint64_t index = 0;
};

/// The work that a host has produced since the last call of `host::take`.
struct host_output {
  struct answer {
    proposer_actor to;
    applied_ptr what;
  };

  /// The result of a read barrier, a leadership transfer or a handover of all
  /// leaderships.
  struct outcome {
    reply_ptr<void> to;
    errc error = errc::none;
  };

  struct group_event {
    group_id group = 0;
    raft::event event;
  };

  // The batches for the log writer, in order. The result of each must be passed
  // to `host::flushed` exactly once.
  std::vector<log_batch> write;
  // The batches for peers, at most one per peer and flush.
  std::vector<peer::batch> send;
  std::vector<std::shared_ptr<apply_order>> apply;
  // The reads of old entries. The result of each must be passed to
  // `host::fetched` exactly once.
  std::vector<group_fetch> fetch;
  std::vector<answer> answers;
  std::vector<outcome> outcomes;
  std::vector<group_event> events;
  std::vector<host_alarm> alarms;
  std::size_t proposals = 0; // The number of accepted commands.
  std::size_t refused = 0;

  /// Adds an error response for a proposal that the applier will not respond
  /// to.
  void fail(const proposer_actor& to, std::uint64_t request, errc why) {
    answers.push_back({to, std::make_shared<const applied_batch>(
                             applied_batch{request, why, {}})});
  }
};

} // namespace jindou::cluster
