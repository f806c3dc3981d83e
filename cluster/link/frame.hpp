#pragma once

#include "cluster/link/bounds.hpp"
#include "messages/basics/bytes.hpp"
#include "messages/peers/peer.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// What travels on a connection between two nodes. A frame is its kind u8, a
/// body, and the crc32c of both; numbers are little-endian. That stays for
/// ever, so that any two versions can tell each other why they part.
namespace jindou::cluster::link {

/// Wire values. Both sides say `handshake`, then `refuse` with words, or
/// `records`.
enum class frame_kind : std::uint8_t { handshake = 1, refuse, records };

struct frame {
  frame_kind kind = frame_kind::records;
  shared_bytes body;
};

/// A record with its service, or a part of one.
struct piece {
  peer::service service = peer::service::link;
  peer::record record;
  /// The next piece goes on with this record.
  bool more = false;
};

/// Service u8, kind u8, lane u8, more u8, length u32.
constexpr std::size_t piece_head_bytes = 8;

/// The body of `frame_kind::records`: a u64 for each lane, then pieces.
struct records_body {
  /// Up to which byte of each lane the other side may begin a record.
  lane_bytes limits{};
  std::vector<piece> pieces;
};

/// What a record takes of the credit of its lane.
inline std::uint64_t cost_of(const peer::record& x) {
  return piece_head_bytes + x.body.size();
}

std::string encode_frame(frame_kind kind, byte_span body);

/// Returns at least one frame, each with up to `bytes_max` of pieces. Only a
/// record that fits into none is split.
std::vector<std::string> encode_records(const lane_bytes& limits,
                                        std::span<const piece> records,
                                        std::size_t bytes_max);

/// Takes over a frame without a copy.
shared_bytes share(std::string bytes);

/// Shape: what these return are windows into what they are given.
std::optional<frame> decode_frame(const shared_bytes& bytes);
std::optional<records_body> decode_records(const shared_bytes& body);

} // namespace jindou::cluster::link
