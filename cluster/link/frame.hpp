#pragma once

#include "cluster/link/bounds.hpp"
#include "messages/basics/bytes.hpp"
#include "messages/peers/peer.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// The frames that two nodes exchange on a connection. A frame consists of its
/// kind (u8), a body, and the CRC-32C of both. Numbers are little-endian. This
/// layout must never change, so that nodes of any two versions can report to
/// each other why they reject a connection.
namespace jindou::cluster::link {

/// The type of a frame. The numeric values are part of the wire protocol. Each
/// side first sends `handshake`. It then sends either `refuse` with a reason as
/// text, or any number of `records` frames. Since protocol 2, a node that
/// closes a link because of a new member list first sends that list in a `list`
/// frame.
enum class frame_kind : std::uint8_t { handshake = 1, refuse, records, list };

struct frame {
  frame_kind kind = frame_kind::records;
  shared_bytes body;
};

/// One unit of data in a frame: a whole record, or a fragment of a long one. It
/// names the service (such as Raft or push) that receives the record.
struct piece {
  peer::service service = peer::service::link;
  peer::record record;
  /// True if the next piece continues this record.
  bool more = false;
};

/// The size of the header of a piece: service u8, kind u8, lane u8, more u8,
/// length u32.
constexpr std::size_t piece_head_bytes = 8;

/// The body of a data frame (`frame_kind::records`). It holds one u64 flow
/// control limit for each lane (stream within the connection), followed by the
/// records or their fragments.
struct records_body {
  /// The flow control limit for each lane (stream within the connection). The
  /// node that gets this frame may start a new record as long as it has sent
  /// fewer bytes than this in the lane.
  lane_bytes limits{};
  std::vector<piece> pieces;
};

/// Returns the number of bytes that sending `x` counts against the flow control
/// limit.
inline std::uint64_t cost_of(const peer::record& x) {
  return piece_head_bytes + x.body.size();
}

std::string encode_frame(frame_kind kind, byte_span body);

/// Encodes `records` into one or more frames. Each frame holds at most
/// `bytes_max` bytes of records, including their headers. A record is split
/// only if it does not fit into an empty frame.
std::vector<std::string> encode_records(const lane_bytes& limits,
                                        std::span<const piece> records,
                                        std::size_t bytes_max);

/// Moves `bytes` into a shared buffer without copying them.
shared_bytes share(std::string bytes);

/// These functions decode a frame and its body. They return no value if the
/// input is malformed or the checksum is wrong. The results point into the
/// input buffer instead of copying it.
std::optional<frame> decode_frame(const shared_bytes& bytes);
std::optional<records_body> decode_records(const shared_bytes& body);

} // namespace jindou::cluster::link
