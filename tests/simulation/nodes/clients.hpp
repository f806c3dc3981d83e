#pragma once

#include "tests/simulation/nodes/environment.hpp"
#include "tests/simulation/nodes/machine.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace jindou::sim::nodes {

/// Simulates the requests that user actors, channel actors and HTTP calls make
/// to the nodes. These are SENDs that are retried at any node, channel changes,
/// linearizable reads, and reads of cached channel data.
class clients {
public:
  clients(environment& env, std::deque<machine>& machines);
  clients(const clients&) = delete;

  /// Sends a new message to the channel of `group` through the node `at`.
  void send(machine& at, group_id group);

  /// Changes the channel of `group`, then waits until the change is visible on
  /// all nodes.
  void change(machine& at, group_id group);

  /// Waits until the node has applied all committed entries (a read barrier),
  /// then reads the newest messages of the channel.
  void read(machine& at, group_id group);

  /// Returns true if all requests have a response. Requests to a node whose
  /// applier hangs permanently do not count.
  bool idle() const;

  /// Returns true if at least one SEND is still waiting for its response.
  bool sending() const;

  /// If true, the clients make random requests.
  bool active = true;
  /// If true, requests must succeed, and an error response fails the test (rule
  /// L2). Errors from a node that has a permanent failure are still allowed.
  bool strict = false;
  std::uint64_t acknowledged = 0;
  /// The longest time that a request to a healthy node has taken. That of a
  /// change ends when it is visible on all nodes.
  millis longest = 0;

private:
  struct call {
    machine* at = nullptr;
    group_id group = 0;
    millis since = 0;
    /// The numbers under which the `ledger` (the record of all requests) knows
    /// this request's proposed records and its messages. A channel change has
    /// one record and no message. A read has neither.
    std::vector<std::size_t> attempts{}, messages{};
    /// True if the request may fail because its group lacks the newest level.
    bool needs_level = false;
  };

  struct cached_view {
    std::optional<std::uint64_t> version;
    log_index index = 0;
  };

  void act();
  void revise(machine& at, group_id group);
  void try_newest_command(machine& at, group_id group);
  void submit(machine& at, group_id group, std::vector<std::size_t> messages);
  void propose(call x, const propose_ptr& what);
  void await(machine& at, group_id group, bool visible,
             std::function<void(storage::state&)> then);
  call finish(std::uint64_t request, errc error);
  void note_time(const machine& at, millis since);
  void on_answer(const applied_batch& response);
  void enforce(const call& x, const command::applied& result);
  void on_end(node_id node);
  void use_view(machine& at, group_id group);

  environment& env_;
  std::deque<machine>& machines_;
  timeline::timer act_;
  // The requests that wait for a response, by request id.
  std::map<std::uint64_t, call> open_;
  std::uint64_t requests_ = 0;
  std::deque<call> again_;
  // Each node's cached copy of each group's channel, by node id and then by
  // group.
  std::array<std::vector<cached_view>, node_slots> views_;
};

} // namespace jindou::sim::nodes
