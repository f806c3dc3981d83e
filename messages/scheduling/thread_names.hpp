#pragma once

#include <caf/fwd.hpp>

#include <string>

namespace jindou::scheduling {

/// Sets the name that `top -H`, `perf` and debuggers show for this thread.
/// Never call it on the main thread, whose name is that of the process.
/// Shape: `name` has at most 15 characters.
void name_this_thread(const char* name);

/// Gives the threads that CAF starts for an actor system the names
/// `PREFIX-worker`, `PREFIX-clock`, `PREFIX-logger` and `PREFIX-printer`. CAF's
/// own names do not say to which of a node's systems a thread belongs. A
/// multiplexer and a detached actor must then name their threads themselves.
/// Shape: `prefix` has at most 7 characters.
void name_caf_threads(caf::actor_system_config& of, std::string prefix);

} // namespace jindou::scheduling
