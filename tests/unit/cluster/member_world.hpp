#pragma once

#include "cluster/host.hpp"
#include "tests/unit/cluster/host_world.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

/// One simulated cluster member: a Raft host with a simulated disk and applier.
/// Disk and applier respond immediately, unless a test sets one of the failure
/// flags.
struct model_member {
  std::optional<cluster::host> host;
  std::shared_ptr<jindou::cache_validity> cache_validity;
  std::uint64_t boot = 0;
  // One disk per group. After a restart, the node applies all entries again.
  std::vector<model_disk> disks;
  std::vector<std::map<raft::log_index, position>> places;
  model_writer writer;
  std::deque<log_batch> writes;
  std::deque<std::shared_ptr<apply_order>> apply_requests;
  std::vector<proposal_marks> marks;
  /// The commands that were applied, for each group.
  std::vector<std::vector<shared_bytes>> carried_out;
  std::vector<cluster::host_alarm> alarms;
  std::size_t batches = 0, flushes = 0, fetches = 0;
  std::uint64_t clock_lead = 0;
  std::uint64_t digest = 1;
  bool disk_hangs = false, disk_refuses = false, applier_hangs = false;
  /// The applier of this group hangs, but the node's other appliers do not.
  std::optional<group_id> hanging_group;
  bool unreadable = false;
  /// Delays the batches from and to this node until the next tick.
  bool far = false;
  /// While true, the proposals that this node forwards stay in transit.
  bool requests_stall = false;
  std::string data_uuid;
  /// The highest feature level of the node's program. It only changes the
  /// handshake.
  feature_level program_level = newest_feature_level;
  /// The level at which the host has asked the node to stop, or 0.
  feature_level unknown_level = 0;
  /// The member list that the store has kept.
  member_list_ptr list;
  /// The version of the last member list that was applied.
  std::uint64_t list_version = 0;
  /// The store cannot read the entries up to this index.
  raft::log_index trimmed = 0;
  /// The snapshots that are being sent, by transfer, and received, by group.
  std::map<std::uint64_t, raft::log_index> sending;
  std::map<group_id, std::string> staged;
  std::size_t chunks_written = 0, restarts = 0;
  /// The level for which the last chunk has asked to migrate the store.
  feature_level chunk_level = 0;
  std::uint64_t snapshot_rate = 0;
  bool removed = false;
};

/// What the data directories of the nodes 1 to 3 hold at first.
enum class first_data {
  /// A cluster of three voters at the first feature level.
  old_cluster,
  /// Node 1 has run as a single node. The other nodes are blank.
  single_node,
  none,
};

/// A simulated cluster whose links have no delay at first. The options of each
/// node list the nodes 1 to 3, and the node itself. Time advances only in
/// `run`.
class member_world {
public:
  /// The result of a request. It is empty until the response arrives.
  using outcome = std::shared_ptr<std::optional<errc>>;

  explicit member_world(group_id groups = 3, cluster::host_limits limits = {},
                        first_data data = first_data::old_cluster);

  model_member& operator[](node_id id) {
    return nodes_.at(id);
  }

  void start(node_id id);
  void kill(node_id id);

  /// Gives a stopped or new node an empty data directory.
  void wipe(node_id id);

  /// Runs a member command at node `at` until it has a response. Returns the
  /// reason for a rejection, the name of an error, or "".
  std::string change(node_id at, const member_request& what);

  /// Returns the nodes of a group's members as `at` knows them, as in "12(3)".
  /// Learners are in brackets.
  std::string members(node_id at, group_id group);
  void link(node_id a, node_id b, bool up);

  /// Lets flow control allow or block sending from node `from` to node `to`, on
  /// all lanes (streams) of their link.
  void lanes(node_id from, node_id to, bool open);

  /// Delays the batches that node `from` sends to node `to` from now on.
  void delay(node_id from, node_id to, std::int64_t ms) {
    slow_links_[{from, to}].delay = ms;
  }

  /// Starts all stopped nodes and runs until each group g is led by its default
  /// leader, node 1 + g mod 3.
  void form_cluster();

  /// Flushes one node and processes its output. Returns true if the node sent,
  /// read, wrote or applied anything.
  bool turn(node_id id);

  /// Runs all nodes until they are idle, without advancing the time.
  void settle();
  void run(std::int64_t ms);

  std::int64_t now() const {
    return now_;
  }

  /// The next four functions only submit a request. Call `settle` or `run` to
  /// process it.
  outcome propose(node_id at, group_id group,
                  const std::vector<std::string>& bodies,
                  command::op code = command::append_message::declared.code,
                  write_deadline deadline = no_write_deadline);
  outcome await(node_id at, std::vector<group_id> groups, bool until_visible);
  outcome transfer(node_id at, group_id group, node_id to);
  outcome hand_over(node_id at);

  /// Delivers a record to node `to` as if node `from` had sent it.
  void inject(node_id from, node_id to, peer::record what);

  /// Returns one character per Raft group, as in "123". It is the id of the
  /// leader that accepts proposals, or '-' if there is none.
  std::string leaders();

  /// Returns the concatenated bodies of the commands that node `at` has applied
  /// in `group`.
  std::string history(node_id at, group_id group);

  /// A stand-in for the flow-control token that each batch between nodes
  /// carries. Its use count shows whether a node has not yet released a
  /// received batch.
  std::shared_ptr<int> credit = std::make_shared<int>();

private:
  struct slow_link {
    std::int64_t delay = 0;
    // The batches in transit, with their arrival times.
    std::deque<std::pair<std::int64_t, peer::batch>> queue;
  };

  void deliver(node_id from, peer::batch what);
  void deliver_slow_batches();
  void write(model_member& x);
  bool apply_all(model_member& x);
  void apply(model_member& x, const apply_order& request);
  snapshot_port store_of(node_id id);
  raft::restored install(model_member& x, const snapshot_install& what);
  void answer(std::uint64_t request, errc error);
  peer::link_state state_of(node_id at, node_id peer);

  group_id groups_;
  cluster::host_limits limits_;
  std::map<node_id, model_member> nodes_;
  // For each pair of nodes, the serial number (epoch) of their current
  // connection, or 0 if they are not connected.
  std::map<std::set<node_id>, std::uint64_t> links_;
  std::vector<outcome> requests_;
  // The delayed batches, with their receivers.
  std::vector<std::pair<node_id, peer::batch>> delayed_;
  // Indexed by the sender and the receiver.
  std::map<std::pair<node_id, node_id>, slow_link> slow_links_;
  std::uint64_t epochs_ = 0, wipes_ = 0;
  std::int64_t now_ = 0;
};

} // namespace jindou::test
