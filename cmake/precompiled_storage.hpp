#pragma once

// Additional precompiled headers for the tests of the preset `release`. Most of
// its test programs use a store.

#include "messages/peers/peer.hpp"
#include "storage/log/log_store.hpp"
#include "storage/start/store_start.hpp"
#include "storage/state/replica_store.hpp"
#include "storage/state/rules/apply.hpp"
#include "storage/state/state_connection.hpp"
