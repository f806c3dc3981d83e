#pragma once

// The message types that every batch of sources uses. A change to them rebuilds
// everything anyway. A build that compiles file by file does not use this
// header, because it is quicker to repeat without it.

#include "messages/actors.hpp"
#include "messages/log/command.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/cluster.hpp"
