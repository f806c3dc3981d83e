#pragma once

#include "storage/retention/retention_step.hpp"

namespace jindou::storage {

/// True if removing the message `x` at `seq` must also remove its streams.
/// Streams are stored by `client_msg_no`, which any sender can reuse. So they
/// are kept while another visible message of the channel has the same number
/// and shows them. A message that has expired by `now` does not count. Pass 0
/// for `now` to ignore expiry. The number of reads is added to `out`.
bool takes_streams(stored_history& in, const message_facts& x, message_seq seq,
                   std::uint64_t now, retention_step& out);

} // namespace jindou::storage
