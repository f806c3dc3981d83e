#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/result.hpp"
#include "messages/raft/raft.hpp"

namespace jindou::raft {

/// Encodes a membership in the format used in log entries and in the store.
/// Shape: version u8, `at` u64, number of members u16, then for each member: id
/// u64, node u32, role u8.
byte_vector encode(const membership& x);

/// Decodes a membership that `encode` has written.
/// Errors: `errc::corrupt` if the bytes are malformed.
result<membership> decode_membership(byte_span bytes);

} // namespace jindou::raft
