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

/// A host with a disk and an applier that work at once, unless told otherwise.
struct model_member {
  std::optional<cluster::host> host;
  std::shared_ptr<jindou::cache_validity> cache_validity;
  std::uint64_t boot = 0;
  std::vector<model_disk> disks; // by group; a start applies all again
  std::vector<std::map<raft::log_index, position>> places;
  model_writer writer;
  std::deque<log_batch> writes;
  std::deque<std::shared_ptr<apply_order>> orders;
  std::vector<proposal_marks> marks;
  /// By group: the commands that were carried out.
  std::vector<std::vector<shared_bytes>> carried_out;
  std::vector<cluster::host_alarm> alarms;
  std::size_t batches = 0, flushes = 0, fetches = 0;
  std::uint64_t clock_lead = 0;
  std::uint64_t digest = 1;
  bool disk_hangs = false, disk_refuses = false, applier_hangs = false;
  bool unreadable = false, needs_witnesses = false;
};

/// Members 1 to 3 on links without delay. Time passes only in `run`.
class member_world {
public:
  /// Empty while there is no answer.
  using outcome = std::shared_ptr<std::optional<errc>>;

  explicit member_world(group_id groups = 3, cluster::host_limits limits = {});

  model_member& operator[](node_id id) {
    return nodes_.at(id);
  }

  void start(node_id id);
  void kill(node_id id);
  void link(node_id a, node_id b, bool up);

  /// Opens or closes the lanes from one node to another.
  void lanes(node_id from, node_id to, bool open);

  /// Starts all, and waits until group g is led by node 1 + g mod 3.
  void found();

  /// One turn of one node; returns whether anything came of it.
  bool turn(node_id id);

  /// Does all that takes no time.
  void settle();
  void run(std::int64_t ms);

  /// These only give the input.
  outcome propose(node_id at, group_id group,
                  const std::vector<std::string>& bodies);
  outcome await(node_id at, std::vector<group_id> groups, bool in_force);
  outcome transfer(node_id at, group_id group, node_id to);
  outcome hand_over(node_id at);

  /// Hands a record to `to` as if `from` had sent it.
  void inject(node_id from, node_id to, peer::record what);

  /// By group, the ready leader or '-': "123".
  std::string leaders();

  /// The bodies of the commands carried out, joined.
  std::string history(node_id at, group_id group);

  /// Shared by all parcels.
  std::shared_ptr<int> credit = std::make_shared<int>();

private:
  void write(model_member& x);
  void apply(model_member& x);
  void answer(std::uint64_t request, errc error);
  peer::link_state state_of(node_id at, node_id peer);

  group_id groups_;
  cluster::host_limits limits_;
  std::map<node_id, model_member> nodes_;
  std::map<std::set<node_id>, std::uint64_t> links_; // epochs; 0: down
  std::vector<outcome> requests_;
  std::uint64_t epochs_ = 0;
  std::int64_t now_ = 0;
};

} // namespace jindou::test
