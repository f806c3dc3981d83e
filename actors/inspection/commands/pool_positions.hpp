#pragma once

// The positions of the pools and the outboxes. Each function notes them,
// and returns a function that names what has not passed them yet, or returns
// "". It reads only shared state, so a stuck actor cannot block it.

#include "actors/inspection/node_parts.hpp"

#include <functional>
#include <string>

namespace jindou::actors::inspection {

using lag_finder = std::function<std::string()>;

/// The actors of a pool, until the events in their queues have a response.
lag_finder note_users(const node_parts& of);
lag_finder note_channels(const node_parts& of);
lag_finder note_pushers(const node_parts& of);

/// The channel actors that collect messages, until they have pushed those.
lag_finder note_gathered(const node_parts& of);

/// The sessions, until their sockets have taken what waits now.
lag_finder note_outboxes(const node_parts& of);

} // namespace jindou::actors::inspection
