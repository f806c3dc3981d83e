#pragma once

#include "messages/scheduling/busy_time.hpp"
#include "messages/scheduling/job.hpp"
#include "messages/scheduling/local_queue.hpp"
#include "messages/scheduling/parallel_parts.hpp"
#include "messages/scheduling/run_progress.hpp"

#include <caf/fwd.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>

namespace jindou::scheduling {

/// The time and the progress in the runs of the Raft host, the appliers and the
/// log writer.
struct service_times {
  busy_time raft_host;
  std::array<busy_time, parallel_parts_max> appliers;
  busy_time log_writer;
  /// Without the waits for the disk. This clock takes a system call, but each
  /// message of the log writer is a whole batch.
  busy_time log_writer_processor;
  run_progress raft_host_progress;
  std::array<run_progress, parallel_parts_max> applier_progress;
  run_progress log_writer_progress;
};

/// Makes the actor systems of this configuration use the scheduler of this
/// folder. It reads `scheduler.max-threads` and `scheduler.max-throughput`.
void use_scheduler(caf::actor_system_config& config);

// The following functions also accept a system with another scheduler, such as
// the deterministic one of tests.

/// Returns how many appliers a node with so many data groups has.
std::size_t applier_count(caf::actor_system& system, std::size_t data_groups);

/// Declares that `actor` is a service of this kind, which is not `ordinary`.
/// From then on a service thread is always available for it.
/// Shape: only appliers have a `number`. It is below `applier_count`.
void declare_service(const caf::strong_actor_ptr& actor, job_kind kind,
                     std::size_t number = 0);

/// Returns the options for the local queue of a thread that serves clients.
/// With another scheduler, that queue stays empty.
local_queue_options client_io_options(caf::actor_system& system);

/// The result is never null. With another scheduler, its times stay 0.
std::shared_ptr<const service_times>
service_times_of(caf::actor_system& system);

/// Returns how often the watchdog has moved work away from a slow handler.
std::uint64_t rescues_of(caf::actor_system& system);

} // namespace jindou::scheduling
