#pragma once

#include "messages/log/retention.hpp"
#include "storage/state/state.hpp"

namespace jindou::storage {

/// Returns policies and bounds of a channel; without an id, of its type.
result<retention_view> retention_of(state& in, const channel_key& key);

} // namespace jindou::storage
