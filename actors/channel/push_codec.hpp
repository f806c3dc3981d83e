#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/result.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/push.hpp"

#include <span>
#include <string>

namespace jindou::actors {

/// Encodes a push for another node. If `receivers` is empty, the push is for
/// the receivers of the channel.
/// Shape: channel type (u8), stored channel id, channel id as sent, `after`
/// (u64), receiver count (u32), the receivers, message count (u32), and for
/// each message its sequence number (u64), time (u64) and record. Each string
/// and record is preceded by its length (u32).
byte_vector encode_push(const push_content& content, message_seq after,
                        std::span<const std::string> receivers);

/// Decodes a push that `encode_push` has written. The decoded messages point
/// into `body`.
/// Errors: `errc::corrupt`.
result<remote_push> decode_push(const shared_bytes& body);

} // namespace jindou::actors
