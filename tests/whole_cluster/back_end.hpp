#pragma once

#include "tests/whole_cluster/ledger.hpp"
#include "tests/whole_cluster/member.hpp"

#include <functional>

namespace jindou::whole {

/// A simulated back end. It makes the same requests to a node as the HTTP API
/// does, and waits for replication (read barriers) at the same points before
/// and after them.
class back_end {
public:
  back_end(timeline& time, ledger& book);

  /// Creates the users and groups of the run. Returns false if that fails.
  bool set_up(member& at);

  /// Changes the access setting `which`, such as a deny list or a token, to its
  /// next value. Calls `on_visible` when the change is visible on all nodes,
  /// which is when the HTTP API would respond with 200.
  void change(member& at, rule which, const std::function<void()>& on_visible);

  /// Reads the whole history of a chat from the node `at` and records it in the
  /// ledger. Records nothing if the request fails.
  void read(member& at, chat of);

  /// Reads the final history of a chat from the node `at` into
  /// `ledger::replicas`, and waits for the result. Returns false if the node
  /// does not respond.
  bool read_replica(member& at, chat of);

private:
  timeline& time_;
  ledger& book_;
};

} // namespace jindou::whole
