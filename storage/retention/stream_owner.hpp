#pragma once

#include "storage/retention/retention_step.hpp"

namespace jindou::storage {

/// Says whether streams go with the message `x` at `seq`. They are kept by
/// client message number, which any sender can use again: so they stay while
/// another message of the channel shows them. One that has expired at `now`
/// does not; 0 leaves expiry aside. Adds its reads to `out`.
bool takes_streams(stored_history& in, const message_facts& x, message_seq seq,
                   std::uint64_t now, retention_step& out);

} // namespace jindou::storage
