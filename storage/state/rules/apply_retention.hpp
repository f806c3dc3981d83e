#pragma once

#include "messages/log/retention.hpp"
#include "storage/state/state.hpp"

namespace jindou::storage {

/// Returns the retention policies of a channel, and the sequence numbers up to
/// which retention has hidden its messages from reads and removed them. If
/// `key.id` is empty, returns only the policy of the channel type.
result<retention_view> retention_of(state& in, const channel_key& key);

} // namespace jindou::storage
