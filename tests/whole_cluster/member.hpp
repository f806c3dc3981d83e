#pragma once

#include "actors/presence/online_users.hpp"
#include "cluster/link/peer_transport.hpp"
#include "messages/options.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/user.hpp"
#include "tests/whole_cluster/defect.hpp"
#include "tests/whole_cluster/process.hpp"

#include <functional>
#include <memory>
#include <string>

namespace jindou::whole {

constexpr node_id node_count = 3;

struct member_options {
  option_values config;
  defect broken = defect::none;
  /// See `transport_options`.
  std::function<void(cluster::link::connection, std::string frame)> write;
  std::function<void(cluster::link::connection)> close;
};

/// A node from one start to its kill, with all but its sockets. What takes
/// something in does so inside `life`.
class member {
public:
  member(timeline& time, const scheduling& turns,
         const member_options& options);
  member(const member&) = delete;
  ~member();

  void deliver(user_batch x, user_delivery::answer_fun done);
  void deliver(channel_batch x);
  void barrier(bool in_force, const reply_ptr<void>& passed);

  /// Gives the hub a turn.
  void at_hub(const std::function<void(cluster::link::peer_transport&)>& input);

  /// Offers the lead of a group to another node.
  void transfer(group_id group, node_id to);

  connection_id next_connection();
  /// Whether a connection was one of this life.
  bool has_made(connection_id x) const;

  const actors::online_users& online() const;

  /// Since when its hub has a link to a node; `never`: it has none.
  nanos linked_since(node_id other) const;

  bool listens() const;

  /// Whether it serves and misses nobody.
  bool is_whole() const;

  const node_id id;
  process life;

private:
  struct parts;

  void start_hub(timeline& time, const member_options& options);
  void tick_hub();

  std::unique_ptr<parts> parts_;
};

} // namespace jindou::whole
