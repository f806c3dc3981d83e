#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/result.hpp"
#include "messages/log/store.hpp"

#include <vector>

/// A row of `erasure`: the positions of the log that one cut has given up.
/// On disk: 0 crc32c u32 of the rest, 4 varint deltas, the first one from 0.
namespace jindou::storage {

/// Shape: at least one, in any order.
byte_vector encode_erasure(std::vector<position> all);

/// Returns them ascending. Errors: `errc::corrupt`.
jindou::result<std::vector<position>> decode_erasure(byte_span bytes);

} // namespace jindou::storage
