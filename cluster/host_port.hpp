#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/peers/peer.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou {

struct barrier;

} // namespace jindou

namespace jindou::cluster {

class host;

/// The way to a RAFT HOST for all that a cluster adds. Any thread; nothing
/// blocks. It exists before the actor, so that host and HUB can be given each
/// other, and wakes it once for all that came since its last turn. What comes
/// after the actor's end is dropped: replies say `lost`.
class host_port {
public:
  using input = std::function<void(host&)>;

  // -- as in `host` -----------------------------------------------------------

  void link(const peer::link_state& state);
  void receive(peer::batch what);
  void await(std::shared_ptr<barrier> what);
  void transfer(group_id group, node_id to, reply_ptr<void> done);
  void hand_over(reply_ptr<void> done);

  /// Returns one that is at most a few ticks old, and new with every change of
  /// leaders or members. Never null; without groups until the actor has begun.
  std::shared_ptr<const raft_snapshot> snapshot() const;

  // -- for the actor ----------------------------------------------------------

  /// Once. `wake` is called when something begins to wait, also after `close`.
  void open(std::function<void()> wake);
  void close();
  void post(input what);
  std::vector<input> take();
  void publish(std::shared_ptr<const raft_snapshot> now);

private:
  mutable std::mutex mutex_;
  std::vector<input> waiting_;
  std::function<void()> wake_;
  std::shared_ptr<const raft_snapshot> snapshot_;
  bool closed_ = false;
};

} // namespace jindou::cluster
