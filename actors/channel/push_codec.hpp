#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/result.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/push.hpp"

#include <span>
#include <string>

namespace jindou::actors {

/// Writes a push for another node; without `receivers` it is for those of the
/// channel.
/// Shape: channel type u8, stored id, id as sent, after u64, count u32 and the
///        receivers, count u32 and for each message seq u64, time u64, record.
///        Texts and records stand behind their length, u32.
byte_vector encode_push(const push_content& content, message_seq after,
                        std::span<const std::string> receivers);

/// Reads one. Its messages point into `body`.
/// Errors: `errc::corrupt`.
result<remote_push> decode_push(const shared_bytes& body);

} // namespace jindou::actors
