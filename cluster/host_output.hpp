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

/// Old entries of a group that a peer lacks.
struct group_fetch {
  group_id group = 0;
  raft::fetch_need need;
};

/// What an operator must hear of.
struct host_alarm {
  enum class what : std::uint8_t {
    digest_differs, ///< from that of `node` at `index`
    digest_odd,     ///< from those of a majority: the replica is set aside
    unreadable,     ///< `node` needs entry `index`, which the store cannot give
    bad_record,     ///< from `node`; once a link
    boot_behind,    ///< the log has proposals of this node's boot `index`
  };
  what kind = what::digest_differs;
  group_id group = 0;
  node_id node = 0;
  std::uint64_t index = 0;
};

/// Everything that a host produced since the last `take`.
struct host_output {
  struct answer {
    proposer_actor to;
    applied_ptr what;
  };

  /// Of a barrier, a transfer or a hand-over.
  struct outcome {
    reply_ptr<void> to;
    errc error = errc::none;
  };

  struct group_event {
    group_id group = 0;
    raft::event event;
  };

  std::vector<log_batch> write;  // in this order, each answered once
  std::vector<peer::batch> send; // one for a peer and flush
  std::vector<std::shared_ptr<apply_order>> apply;
  std::vector<group_fetch> fetch; // each answered once, by `fetched`
  std::vector<answer> answers;
  std::vector<outcome> outcomes;
  std::vector<group_event> events;
  std::vector<host_alarm> alarms;
  std::size_t proposals = 0; // commands
  std::size_t refused = 0;

  /// Answers a proposal that the applier will not hear of.
  void fail(const proposer_actor& to, std::uint64_t request, errc why) {
    answers.push_back({to, std::make_shared<const applied_batch>(
                             applied_batch{request, why, {}})});
  }
};

} // namespace jindou::cluster
