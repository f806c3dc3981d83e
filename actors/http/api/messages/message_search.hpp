#pragma once

#include "actors/http/api/messages/wanted_messages.hpp"
#include "actors/http/api/node_calls.hpp"

#include <vector>

namespace jindou::actors::http {

/// Finds messages without an index: an id by bisection, a client message number
/// by the 16 bits of it that stand beside each position. Records are read by
/// the READERs, so nothing that is to be applied waits for a disk.
/// Shape:  in the order asked, seqs before ids before numbers; of one number
///         the newest. What is missing or damaged is left out.
/// Errors: `too_large` beyond `limits::history_bytes_max`.
waiting<result<std::vector<stored_message>>>
find_messages(http_call& call, const wanted_messages& wanted);

} // namespace jindou::actors::http
