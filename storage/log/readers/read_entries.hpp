#pragma once

#include "messages/raft/raft_host.hpp"
#include "storage/entry_places.hpp"

namespace jindou::storage {

/// The applier sends this to a reader actor to have the log entries of a
/// `fetch_entries` request read from the given positions.
struct read_entries {
  entry_places places;
  fetch_entries_ptr request;
};

} // namespace jindou::storage
