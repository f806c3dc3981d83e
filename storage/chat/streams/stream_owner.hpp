#pragma once

#include "storage/chat/history/retention/retention_step.hpp"

#include <functional>

namespace jindou::storage {

using message_filter = std::function<bool(const message_facts&)>;

/// True if a nearby message other than `seq` shows the shared streams of `x`,
/// and `counts` accepts it. The number of row reads is added to `reads`.
bool is_shared_with_other(stored_history& in, const message_facts& x,
                          message_seq seq, const message_filter& counts,
                          std::size_t& reads);

/// True if removing the message `x` at `seq` must also remove its shared
/// streams and its origin. They are stored by `client_msg_no`, which any sender
/// can reuse. So they are kept while another visible streamed message of the
/// channel has the same `client_msg_no`. A message that has expired by `now`
/// does not count. Pass 0 for `now` to ignore expiry. The number of reads is
/// added to `out`.
bool takes_streams(stored_history& in, const message_facts& x, message_seq seq,
                   std::uint64_t now, retention_step& out);

} // namespace jindou::storage
