#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/result.hpp"
#include "messages/log/store.hpp"

#include <vector>

/// A row of the table `erasure` lists the positions of the log rows that one
/// state checkpoint has released for deletion.
/// On disk: a crc32c (u32) of the remaining bytes, then the ascending positions
/// as varint deltas. The first delta is relative to 0.
namespace jindou::storage {

/// Encodes a list of positions.
/// Shape: `all` has at least one position. The order does not matter.
byte_vector encode_erasure(std::vector<position> all);

/// Returns the encoded positions in ascending order.
/// Errors: `errc::corrupt`.
jindou::result<std::vector<position>> decode_erasure(byte_span bytes);

} // namespace jindou::storage
