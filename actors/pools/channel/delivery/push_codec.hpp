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

/// Asks another node to confirm that it has pushed all earlier pushes of
/// `channel`. The confirmation consists of the `id` (u64).
struct confirm_request {
  std::uint64_t id = 0;
  channel_key channel;
};

/// Encodes a request for a confirmation.
/// Shape: id (u64), channel type (u8), length (u32) and text of the channel id.
byte_vector encode_confirm_request(const confirm_request& x);

/// Decodes a request that `encode_confirm_request` has written.
/// Errors: `errc::corrupt`.
result<confirm_request> decode_confirm_request(byte_span body);

} // namespace jindou::actors
