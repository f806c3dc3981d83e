#pragma once

#include "actors/basics/recording/traces.hpp"
#include "actors/basics/recording/user_history.hpp"
#include "actors/sessions/light_senders.hpp"
#include "messages/basics/errc.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/limits.hpp"
#include "messages/memory_gate.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/pools/user.hpp"
#include "messages/scheduling/busy_time.hpp"
#include "messages/scheduling/local_queue.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace jindou::actors {

/// What the client gateway is made with.
struct gateway_options {
  shared_options config;
  /// Connections that this process has files for, whatever `config` allows.
  std::size_t files_max = SIZE_MAX;
  /// The number of I/O threads if `gateway.io-threads` is 0.
  std::size_t default_threads = 1;
  std::size_t unacked_max = limits::unacked_max;

  /// How often timeouts are looked at.
  std::chrono::milliseconds sweep_interval{250};
  /// How long a client has to read the last words and close its side.
  std::chrono::milliseconds close_grace{1'000};

  /// This node and how often it has started, for the ids of connections.
  node_id node = 1;
  std::uint64_t boot = 0;

  /// Takes a batch to its user; must not block. Required.
  std::function<void(user_delivery_ptr)> deliver;
  /// Lets an I/O thread run the actors that `deliver` makes ready.
  scheduling::local_queue_options ready_actors;
  /// Each gets the time for which one I/O thread is awake. It may be empty.
  std::vector<scheduling::busy_time_ptr> busy_times;
  /// Makes the message ids of refused SENDs. Required.
  std::function<message_id()> next_message_id;
  /// Required.
  metrics_ptr stats;
  /// Shared with who tells the other nodes.
  std::shared_ptr<light_senders> senders = std::make_shared<light_senders>();
  /// Remembers what became of messages.
  traces_ptr traces = no_traces();
  user_history_ptr user_events = no_user_history();
  /// Decides whether the node has memory for more load.
  memory_gate_ptr memory = std::make_shared<memory_gate>();
};

} // namespace jindou::actors
