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

/// What users, channels and HTTP calls ask of the nodes: SENDs that are tried
/// again anywhere, changes, reads behind barriers, and cached views.
class clients {
public:
  clients(environment& env, std::deque<machine>& machines);
  clients(const clients&) = delete;

  /// Sends a new message.
  void send(machine& at, group_id group);

  /// Changes the channel, and waits until that is in force.
  void change(machine& at, group_id group);

  /// Reads the newest messages behind a barrier.
  void read(machine& at, group_id group);

  /// All calls are answered, but where an applier hangs for good.
  bool idle() const;

  /// Some SEND is not.
  bool sending() const;

  /// Whether calls come by chance.
  bool active = true;
  /// Whether an error is a violation, but at a node that stays ill.
  bool strict = false;
  std::uint64_t acknowledged = 0;

private:
  struct call {
    machine* at = nullptr;
    group_id group = 0;
    millis since = 0;
    /// Of a change only the first, of a barrier neither.
    std::vector<std::size_t> attempts{}, messages{};
  };

  struct cached_view {
    std::optional<std::uint64_t> version;
    log_index index = 0;
  };

  void act();
  void submit(machine& at, group_id group, std::vector<std::size_t> messages);
  void propose(call x, const propose_ptr& what);
  void await(machine& at, group_id group, bool in_force,
             std::function<void(storage::state&)> then);
  call finish(std::uint64_t request, errc error);
  void on_answer(const applied_batch& told);
  void enforce(const call& x, const command::applied& result);
  void on_end(node_id node);
  void use_view(machine& at, group_id group);

  environment& env_;
  std::deque<machine>& machines_;
  timeline::timer act_;
  std::map<std::uint64_t, call> open_; // by request
  std::uint64_t requests_ = 0;
  std::deque<call> again_;
  std::array<std::vector<cached_view>, 6> views_; // by node and group
};

} // namespace jindou::sim::nodes
