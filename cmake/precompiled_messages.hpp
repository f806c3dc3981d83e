#pragma once

// Precompiles the message types for the unity build, which compiles many source
// files as one unit. Every unit uses these types, so a change to them rebuilds
// everything anyway. A file-by-file build does not use this header, because its
// rebuilds are faster without it.

#include "messages/actors.hpp"
#include "messages/log/command.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/cluster.hpp"
