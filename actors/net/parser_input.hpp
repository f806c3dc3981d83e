#pragma once

#include <cstddef>

namespace jindou::actors {

/// Says whether a parser of Beast may be shown so many bytes. That of Boost
/// 1.81 ends the process by an assertion if a last chunk comes in pieces of
/// less than its shortest form; at least that much is always still to come.
bool may_parse(const auto& parser, std::size_t bytes) {
  constexpr std::size_t last_chunk_bytes_min = 5;
  return parser.is_header_done() && parser.chunked()
           ? bytes >= last_chunk_bytes_min
           : bytes > 0;
}

} // namespace jindou::actors
