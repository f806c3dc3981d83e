#include "cluster/member/snapshots/chunk_codec.hpp"

#include "messages/basics/little_endian.hpp"

namespace jindou::cluster {

namespace {

chunk_request take_chunk_request(le_reader& in) {
  chunk_request x;
  x.group = in.number<group_id>();
  x.transfer = in.number<std::uint64_t>();
  x.cursor = in.number<std::uint64_t>();
  x.bytes = in.number<std::uint32_t>();
  if (x.bytes > chunk_bytes_max)
    in.refuse();
  return x;
}

} // namespace

byte_vector encode(const chunk_request& x) {
  byte_vector out;
  append_le(out, x.group);
  append_le(out, x.transfer);
  append_le(out, x.cursor);
  append_le(out, x.bytes);
  return out;
}

byte_vector encode(const chunk_response& x) {
  auto out = encode(x.to);
  append_le(out, static_cast<std::uint8_t>(x.error));
  for (auto n :
       {x.term, x.chunk.index, x.chunk.term, x.chunk.next, x.chunk.bytes_left})
    append_le(out, n);
  append_text(out, as_text(x.chunk.bytes.span()));
  return out;
}

std::optional<chunk_request> decode_chunk_request(byte_span bytes) {
  le_reader in{bytes};
  auto x = take_chunk_request(in);
  return in.done() ? std::optional{x} : std::nullopt;
}

std::optional<chunk_response> decode_chunk_response(const shared_bytes& bytes) {
  // Sums of smaller numbers cannot overflow.
  constexpr std::uint64_t number_end = std::uint64_t{1} << 52;
  le_reader in{bytes.span()};
  chunk_response x{take_chunk_request(in)};
  x.error = static_cast<errc>(in.number<std::uint8_t>());
  for (auto* n : {&x.term, &x.chunk.index, &x.chunk.term, &x.chunk.next,
                  &x.chunk.bytes_left})
    *n = in.number<std::uint64_t>();
  if (!in.good() || x.chunk.term > x.term
      || (x.term | x.chunk.index | x.chunk.bytes_left) >= number_end)
    return std::nullopt;
  x.chunk.bytes = bytes.window(bytes.size() - in.left(), bytes.size());
  return x;
}

} // namespace jindou::cluster
