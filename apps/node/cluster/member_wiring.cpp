#include "apps/node/cluster/member_wiring.hpp"

#include "storage/cut_work.hpp"
#include "storage/schema/schema.hpp"

#include <caf/send.hpp>

#include <utility>

namespace jindou::app {

using cluster::link::handshake;

void join_cluster(cluster::raft_host_options& host, slot_map& slots,
                  cluster::link::transport_port& peers,
                  const storage::start_report& found,
                  const shared_options& config) {
  host.cluster.self = found.node_id;
  host.cluster.boot = found.boot_id;
  host.cluster.members = peer::configured_members(*config);
  host.cluster.data_uuid = found.data_uuid;
  host.cluster.list = found.members;
  host.cluster.target_level = found.target_level;
  host.cluster.groups = static_cast<std::uint32_t>(found.replicas.size());
  host.cluster.cache_validity = slots.cache_validity;
  // A member raises the level only to the target level of its cluster.
  host.limits.level = 0;
  host.snapshot_rate = [config] { return config->cluster.snapshot_rate; };
  host.send = peers.sender();
  host.diverged = [to = host.writer, appliers = host.appliers](group_id group) {
    auto work = std::make_shared<storage::cut_work>();
    work->what = storage::state_change::kind::aside;
    work->group = group;
    work->from = appliers[group];
    caf::anon_send(to, cut_work_ptr{std::move(work)});
  };
  auto port = host.port;
  peers.subscribe(peer::service::raft,
                  {[port](const peer::link_state& x) { port->link(x); },
                   [port](peer::batch x) { port->receive(std::move(x)); }});
  slots.barrier = [port](barrier_ptr x) { port->await(std::move(x)); };
  slots.cache_validity->serve(false);
}

handshake handshake_of(const storage::start_report& found) {
  handshake res;
  res.cluster_id = found.cluster_id;
  res.data_uuid = found.data_uuid;
  res.founder_uuid = found.founder_uuid;
  res.boot = found.boot_id;
  res.list = found.members;
  res.level_min = storage::schema::level_of_format(found.format);
  res.groups.resize(found.replicas.size());
  for (auto& x : found.replicas) {
    // Start with the maximum value as the last log index. A replica that is
    // out of service (quarantined) keeps this value, because the length of
    // its log is unknown.
    if (x.row.group < res.groups.size())
      res.groups[x.row.group]
        = {.replica = x.row.replica_id, .last = UINT64_MAX};
    if (x.healthy() && x.cut.apply_schema == storage::state_by_copy)
      res.hands_out_copies = true;
  }
  return res;
}

void keep_note(const caf::actor_addr& writer, storage::row_put row) {
  auto work = std::make_shared<storage::cut_work>();
  work->what = storage::state_change::kind::note;
  work->puts.push_back(std::move(row));
  caf::anon_send(caf::actor_cast<log_writer_actor>(writer),
                 cut_work_ptr{std::move(work)});
}

} // namespace jindou::app
