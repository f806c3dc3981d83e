#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/raft/raft.hpp"
#include "storage/error.hpp"

#include <cstddef>
#include <cstdint>
#include <span>

/// The format of snapshot chunks. Each chunk has a header and a body. The
/// bodies together form a stream of items, and an item can span chunks.
/// An item is a `table` u8, a size u32 and that many bytes. An item of the
/// table `log` is a log record. Any other item is a row, with a varint for each
/// integer column, and a varint size and the bytes for each other column.
/// An item of the table `erasure` is empty. It says that the snapshot can have
/// removed log records, because their positions were lost.
namespace jindou::storage {

/// Identifies a snapshot. All of its chunks have the same value.
struct snapshot_identity {
  group_id group = 0;
  raft::log_index index = 0;
  /// The senders of the messages up to this log index are not in the table
  /// `sender`. See `state_tables::unnoted_to`.
  raft::log_index unnoted_to = 0;
  /// The crc32c of all rows other than log records.
  std::uint32_t state_crc = 0;

  bool operator==(const snapshot_identity&) const = default;
};

/// On the wire: crc32c u32 of the rest of the chunk, format u8 = 1, then the
/// fields in this order, little-endian.
struct chunk_header {
  snapshot_identity of;
  std::uint64_t cursor = 0;
  /// The cursor of the next chunk, or 0 in the last chunk.
  std::uint64_t next = 0;
};

constexpr std::size_t chunk_header_bytes = 45;
constexpr std::size_t item_header_bytes = 5;

/// The largest row is a journal row, which lists up to 2^18 messages and their
/// senders.
constexpr std::size_t item_bytes_max = 96 << 20;

/// Writes the header and the checksum into the start of `chunk`.
/// Shape: the body starts at `chunk_header_bytes`.
void seal_chunk(std::span<std::byte> chunk, const chunk_header& header);

/// Checks a chunk and returns its header.
/// Errors: `fault::corrupt`.
result<chunk_header> read_chunk_header(byte_span chunk);

} // namespace jindou::storage
