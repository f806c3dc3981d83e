#pragma once

#include "actors/inspection/trace_queries/message_trace.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// A stage that one message has finished on this node.
struct timeline_step {
  /// The name of a `stage`, or `ack` for the wait for the last RECVACK.
  std::string_view name;
  /// On the steady clock.
  std::int64_t ended_us = 0;
  /// Empty if the beginning of the stage is not traced on this node.
  std::optional<std::int64_t> took_us = {};
  /// From the push on: the number of connections that have finished the stage.
  std::optional<std::size_t> connections = {};
};

/// Returns the stages of the message `id` in order. A node that has not taken
/// the SEND knows only those from the push on. Pure.
std::vector<timeline_step> timeline_of(const trace_memory::view& from,
                                       const channel_key& channel,
                                       message_id id);

} // namespace jindou::actors::inspection
