#pragma once

#include "messages/scheduling/memory_hints.hpp"

#include <cstdint>

namespace caf {
class resumable;
} // namespace caf

/// The scheduler of a node. It runs CAF actors, and avoids thread wake-ups
/// where it can. The README of this folder explains the design.
namespace jindou::scheduling {

class busy_time;
class job_queue;
class run_progress;

/// The kinds of actor, in the order in which a thread runs them.
enum class job_kind : std::uint8_t {
  /// Never blocks, and every stored message waits for it.
  raft_host,
  /// May block on a read from the disk.
  applier,
  /// Blocks on fsync.
  log_writer,
  /// A user, a channel, a pusher or any other actor that never blocks.
  ordinary,
};

enum class thread_kind : std::uint8_t {
  /// Serves the sockets to other nodes.
  raft_only,
  /// Serves the sockets of clients.
  client_io,
  /// Runs ordinary actors.
  worker,
  /// Runs the Raft host, the appliers and the log writer.
  service,
};

/// Returns true if a thread may run an actor that it has just made ready.
constexpr bool may_run(thread_kind thread, job_kind job) {
  switch (job) {
  case job_kind::raft_host:
    return true;
  case job_kind::applier:
    return thread == thread_kind::service;
  case job_kind::log_writer:
    return false;
  case job_kind::ordinary:
    break;
  }
  return thread != thread_kind::raft_only;
}

/// These get the duration, the processor time and the progress of each run of a
/// service, unless null.
struct job_meters {
  busy_time* busy = nullptr;
  busy_time* processor = nullptr;
  run_progress* progress = nullptr;
};

/// An actor that has messages in its mailbox and waits for a thread.
struct job {
  /// Holds one reference. Null tells the thread that takes the job to exit.
  caf::resumable* actor = nullptr;
  job_kind kind = job_kind::ordinary;
  /// The queue of the threads that run this kind of actor.
  job_queue* home = nullptr;
  /// May be null.
  const job_meters* meters = nullptr;
  memory_hints hints = {};

  /// Starts to load the memory of its run.
  void prefetch() const {
    prefetch_line(actor);
    hints.prefetch();
  }
};

} // namespace jindou::scheduling
