#pragma once

#include "cluster/raft_host.hpp"
#include "messages/actors.hpp"
#include "messages/options.hpp"
#include "storage/log/log_store.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/start/start_report.hpp"
#include "storage/state/applier/applier_options.hpp"
#include "storage/store_health.hpp"

#include <cstdint>
#include <memory>

/// Builds the options of the storage and Raft actors from the node's
/// configuration and from what the node found in the store.
namespace jindou::app {

/// Returns the options with which the log writer and the readers open the
/// store.
storage::store_options store_options_of(const shared_options& config);

/// Returns the list of corrupt rows. Corruption that is found later is recorded
/// in the store through `writer`, because a backup that is made after the next
/// start must know of it too.
std::shared_ptr<storage::damage_list>
damage_list_of(const storage::start_report& report,
               const log_writer_actor& writer);

/// Returns the newest timestamp in the Raft logs of this node's replicas.
/// Units: milliseconds since 1970.
std::int64_t newest_log_time(const storage::start_report& report);

/// Returns the number of Raft groups that hold data. It comes from the store,
/// because the number at the first start decided where each key is kept. The
/// option `cluster.groups` applies to new stores only.
std::uint32_t data_groups_of(const storage::start_report& report,
                             const shared_options& config);

/// Returns the table that assigns each slot (a part of the key space) to one of
/// the `groups` Raft groups that hold data.
std::shared_ptr<const storage::group_map> groups_of_slots(std::uint32_t groups);

/// Returns the options of the applier, the actor that applies committed Raft
/// entries. The caller adds the actor handles.
storage::applier_options
applier_options_of(const shared_options& config,
                   std::shared_ptr<const storage::start_report> report,
                   std::shared_ptr<cache_validity> versions, metrics_ptr stats);

/// Returns the options of the Raft host, the actor that runs all Raft groups.
/// Replicas that are out of service (quarantined) are left out. The caller adds
/// the actor handles.
cluster::raft_host_options host_options_of(
  const shared_options& config, const storage::start_report& report,
  const std::shared_ptr<storage::store_health>& health, metrics_ptr stats);

} // namespace jindou::app
