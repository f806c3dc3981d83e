#pragma once

#include "messages/catalog/look_up.hpp"
#include "storage/state/applier/served_replicas.hpp"

#include <vector>

namespace jindou::storage {

/// Returns the range of one channel, without `deleted_at`. It ignores the
/// channels of `by`.
reader_range range_of_reader(const fetch_reader_ranges& by,
                             const channel_key& channel,
                             served_replicas& replicas);

/// Returns the response to `what`, from the replicas of the user and of the
/// channels.
jindou::result<std::vector<reader_range>>
reader_ranges_of(const fetch_reader_ranges& what, served_replicas& replicas);

} // namespace jindou::storage
