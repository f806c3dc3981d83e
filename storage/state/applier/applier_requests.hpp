#pragma once

#include "storage/state/applier/applier_checkpoints.hpp"
#include "storage/state/applier/apply_progress.hpp"
#include "storage/state/applier/change_notifier.hpp"

#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace jindou::storage {

/// Applies the orders of the raft host, and answers it and the proposers.
class applier_requests {
public:
  applier_requests(applier_actor::pointer self, const applier_options& options,
                   served_replicas& replicas, applier_checkpoints& cuts)
      : self_(self), options_(options), replicas_(replicas), cuts_(cuts) {
    // nop
  }

  /// Shape: the replicas are open, and the options still have their report.
  void start();

  void on_order(const apply_order_ptr& order);

  /// Works off what waits for one replica, until that must wait for its cut.
  void carry_out(std::size_t i);

  /// Goes on if channels had too much news, and have worked it off.
  void resume();

  /// What was committed and is not applied here has an outcome nobody knows.
  void refuse_all(std::size_t i);

  std::size_t waiting() const;

private:
  /// An order that has not been carried out to its end.
  struct open_order {
    apply_progress progress;
    raft_host_actor host;
    change_notifier::cursor told = {};
  };

  /// What waits for one replica.
  struct queue {
    std::deque<open_order> orders;
    proposal_parts parts;
  };

  bool apply_items(std::size_t i, open_order& order);
  void answer(open_order& x, proposal_parts& parts);
  void refuse(const apply_order& x, errc why, std::size_t answered = 0);
  std::optional<channel_key> key_of(group_id group, std::uint32_t chan_no);
  std::shared_ptr<const channel_view> lists_of(const channel_key& key);

  applier_actor::pointer self_;
  const applier_options& options_;
  served_replicas& replicas_;
  applier_checkpoints& cuts_;
  std::vector<queue> queues_;
  std::vector<slot_id> changed_slots_;
  change_notifier notifier_;
  /// The replica that found the teller crowded first.
  std::optional<std::size_t> paused_at_;
};

} // namespace jindou::storage
