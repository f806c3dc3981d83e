#pragma once

#include "messages/raft/raft_host.hpp"
#include "storage/entry_places.hpp"

namespace jindou::storage {

/// A `fetch_entries` on its way from the applier to a reader.
struct read_entries {
  entry_places places;
  fetch_entries_ptr request;
};

} // namespace jindou::storage
