#pragma once

#include "actors/pools/user/user_options.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/user.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

/// Writes the SENDACKs and PONGs of a session that has logged in.
namespace jindou::actors {

/// Writes the SENDACKs of messages that came with `from` to its session, in one
/// append: event SendAck, which ends their OnSend. `committed_us`: see
/// `submit_batch`.
void acknowledge(const user_services& services, const user_delivery& from,
                 const std::vector<submit_item>& items,
                 std::int64_t committed_us = 0);

/// Answers `n` PINGs, as one block.
void answer_pings(const session_ptr& to, std::size_t n, metrics& stats);

} // namespace jindou::actors
