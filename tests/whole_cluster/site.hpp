#pragma once

#include "tests/whole_cluster/member.hpp"

#include <array>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace jindou::whole {

/// The parameters of one run, chosen at random from its seed.
struct profile {
  explicit profile(timeline& time);

  option_values config;
  scheduling turns;
  /// The upper limits of the network delay of a frame, of the pause between a
  /// client's actions, and of the pause between two failures.
  nanos latency, client_pause, fault_pause;
  /// See `member_options`.
  surroundings* services = nullptr;
};

/// Three simulated machines and the connections between them. This class also
/// injects their failures.
class site {
public:
  /// Starts the three nodes, with their data directories inside `folder`.
  site(timeline& time, const profile& drawn, std::string folder, defect broken);

  /// Returns the latest run of the node `id`. Its process may be dead.
  member& node(node_id id) const {
    return *nodes_.at(id);
  }

  member& any_node() const;

  /// Injects one random failure that lasts at most `fault_time_max`.
  void strike();
  static constexpr nanos fault_time_max = 8s;

  /// Returns true if both nodes have been running, with a working link between
  /// them, for the last second.
  bool is_calm(node_id a, node_id b);

  /// Kills a node, and starts it again after `time`.
  void kill(node_id id, nanos time);

  /// Kills a node and keeps it down until `resume` is called.
  void stop(node_id id);
  void resume(node_id id);

  /// Gives a stopped node an empty data directory.
  void wipe(node_id id);

  /// Returns how often nodes have restarted by themselves, have exited after
  /// their removal, and have installed a snapshot, and what their services did.
  std::map<std::string, std::size_t> counts() const;

private:
  using connection = cluster::link::connection;

  /// A simulated TCP connection. Side 0 is the node that opened it.
  struct stream {
    std::array<member*, 2> ends;
    /// For each side, the arrival time of the last frame that it has sent.
    std::array<nanos, 2> busy_until{};
    bool cut = false;
    bool given_up = false;
  };

  struct path {
    connection latest = 0;
    nanos cut_until{};
    std::array<nanos, 2> hangs_until{};
  };

  path& path_of(node_id a, node_id b);
  void start(node_id id);
  void on_exit(const member& who, bool restart);
  void dial(node_id from, node_id to);
  void carry(connection on, node_id from,
             std::function<void(cluster::link::peer_transport&)> input);
  void cut(node_id a, node_id b, nanos time);
  void hang(node_id from, node_id to, nanos time);

  timeline& time_;
  const profile& drawn_;
  std::string folder_;
  defect broken_;
  std::deque<member> lives_;
  std::map<node_id, member*> nodes_;
  std::map<node_id, std::string> data_dirs_;
  std::set<node_id> stopped_;
  std::map<std::string, std::size_t> exits_;
  std::map<connection, stream> streams_;
  std::map<std::pair<node_id, node_id>, path> paths_;
};

} // namespace jindou::whole
