#pragma once

#include "tests/whole_cluster/member.hpp"

#include <array>
#include <deque>
#include <map>
#include <string>
#include <utility>

namespace jindou::whole {

/// What a seed draws first.
struct profile {
  explicit profile(timeline& time);

  option_values config;
  scheduling turns;
  /// The longest way of a frame, and pauses of a client and between faults.
  nanos latency, client_pause, fault_pause;
};

/// Three machines, the streams between them, and what can happen to both.
class site {
public:
  /// Starts the nodes, with their data below `folder`.
  site(timeline& time, const profile& drawn, std::string folder, defect broken);

  /// Its latest life, which may be over.
  member& node(node_id id) const {
    return *nodes_.at(id);
  }

  member& any_node() const;

  /// Has something go wrong, for at most `fault_time_max`.
  void strike();
  static constexpr nanos fault_time_max = 8s;

  /// Whether both have run, and heard each other, for the last second.
  bool is_calm(node_id a, node_id b);

private:
  using connection = cluster::link::connection;

  /// Side 0 has dialled.
  struct stream {
    std::array<member*, 2> ends;
    /// When the last frame of that side arrives.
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
  void dial(node_id from, node_id to);
  void carry(connection on, node_id from,
             std::function<void(cluster::link::peer_transport&)> input);
  void cut(node_id a, node_id b, nanos time);
  void hang(node_id from, node_id to, nanos time);
  void kill(node_id id, nanos time);

  timeline& time_;
  const profile& drawn_;
  std::string folder_;
  defect broken_;
  std::deque<member> lives_;
  std::map<node_id, member*> nodes_;
  std::map<node_id, std::string> data_dirs_;
  std::map<connection, stream> streams_;
  std::map<std::pair<node_id, node_id>, path> paths_;
};

} // namespace jindou::whole
