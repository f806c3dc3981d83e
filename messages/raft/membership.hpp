#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/result.hpp"
#include "messages/raft/raft.hpp"

namespace jindou::raft {

/// Returns a membership as it stands in a log entry and in rows of the store.
/// Shape:  version u8, at u64, n u16, then per member id u64, node u32, role
/// u8.
byte_vector encode(const membership& x);

/// Reads what `encode` wrote.
/// Errors: `errc::corrupt`.
result<membership> decode_membership(byte_span bytes);

} // namespace jindou::raft
