#pragma once

#include "storage/retention/retention_step.hpp"

namespace jindou::storage {

/// True if removing the message `x` at `seq` must also remove its streamed
/// content and its origin. They are stored by `client_msg_no`, which any sender
/// can reuse. So they are kept while another visible streamed message of the
/// channel has the same `client_msg_no`. A message that has expired by `now`
/// does not count. Pass 0 for `now` to ignore expiry. The number of reads is
/// added to `out`.
bool takes_streams(stored_history& in, const message_facts& x, message_seq seq,
                   std::uint64_t now, retention_step& out);

} // namespace jindou::storage
