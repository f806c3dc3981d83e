#pragma once

#include "actors/sessions/presence/online_users.hpp"
#include "cluster/link/peer_transport.hpp"
#include "messages/options.hpp"
#include "messages/peers/member_request.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/user.hpp"
#include "tests/whole_cluster/defect.hpp"
#include "tests/whole_cluster/process.hpp"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace jindou::whole {

constexpr node_id node_count = 3;

struct api_request;
struct surroundings;

struct member_options {
  /// The node has at most one applier for each data group.
  std::size_t appliers = 1;
  option_values config;
  defect broken = defect::none;
  /// If it is not null, the node has the manager API and the services that
  /// delete data.
  surroundings* services = nullptr;
  /// The socket callbacks of the peer transport. See `transport_options`.
  std::function<void(cluster::link::connection, std::string frame)> write;
  std::function<void(cluster::link::connection)> close;
  /// Called once, when the node wants to restart or the cluster has removed it.
  std::function<void(bool restart)> exit;
};

/// One simulated node, from its start until it is killed. It has all parts of a
/// real node except sockets. Member functions that pass input to the node run
/// inside its simulated process, the member `life`.
class member {
public:
  member(timeline& time, const scheduling& turns,
         const member_options& options);
  member(const member&) = delete;
  ~member();

  void deliver(user_batch x, user_delivery::answer_fun done);
  void deliver(channel_batch x);
  void barrier(bool visible, const reply_ptr<void>& passed);

  /// Calls `input` on the peer transport, then sends the queued peer batches.
  void at_transport(
    const std::function<void(cluster::link::peer_transport&)>& input);

  /// Asks this node to transfer the leadership of `group` to the node `to`.
  void transfer(group_id group, node_id to);

  /// Runs a member command, like the shell.
  void change(const member_request& what, const reply_ptr<std::string>& done);

  void propose(group_id group, const std::vector<command::any>& commands,
               const reply_ptr<std::vector<command::applied>>& done);

  /// Quarantines the replica of `group`, as if its state had diverged.
  void quarantine(group_id group);

  /// Shape: the node has `member_options::services`.
  void call(api_request x);

  /// Adds the work and the failures of the node's services to `counts`.
  void count_services(std::map<std::string, std::size_t>& counts) const;

  /// Returns the last entry that the node has applied in the group of `x`.
  std::uint64_t applied_index(const channel_key& x) const;

  std::shared_ptr<const raft_snapshot> status() const;

  connection_id next_connection();

  const actors::online_users& online() const;

  /// Returns the time since which this node has had a link to `other`, or
  /// `never` if the link is down.
  nanos linked_since(node_id other) const;

  bool listens() const;

  /// Returns true if the node is ready and reports no member as missing.
  bool is_whole() const;

  const node_id id;
  const std::string data_dir;
  const nanos started;
  process life;

private:
  struct parts;

  void start_transport(timeline& time, const member_options& options);
  void tick_transport();
  void poll_requests(const std::function<void(bool restart)>& exit);

  std::unique_ptr<parts> parts_;
};

} // namespace jindou::whole
