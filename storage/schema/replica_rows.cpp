#include "storage/schema/replica_rows.hpp"

#include "messages/basics/little_endian.hpp"

namespace jindou::storage {

namespace {

constexpr std::uint8_t blob_version = 1;

} // namespace

byte_vector encode(const std::vector<raft::term_run>& x) {
  byte_vector res;
  append_le(res, blob_version);
  append_le(res, static_cast<std::uint32_t>(x.size()));
  for (auto& run : x) {
    append_le(res, run.first);
    append_le(res, run.term);
  }
  return res;
}

jindou::result<std::vector<raft::term_run>> decode_terms(byte_span bytes) {
  le_reader in{bytes};
  if (in.number<std::uint8_t>() != blob_version)
    return errc::corrupt;
  std::vector<raft::term_run> res;
  std::size_t n = in.number<std::uint32_t>();
  for (std::size_t i = 0; i < n && in.good(); ++i) {
    auto first = in.number<raft::log_index>();
    res.push_back({first, in.number<raft::term_t>()});
  }
  if (!in.done())
    return errc::corrupt;
  return res;
}

byte_vector encode(const proposal_marks& x) {
  byte_vector res;
  for (auto packed : x.last)
    append_le(res, packed);
  if (!res.empty())
    append_le(res, record::crc32c(res));
  return res;
}

jindou::result<proposal_marks> decode_marks(byte_span bytes) {
  proposal_marks res;
  le_reader in{bytes};
  node_id least = 0;
  while (in.left() >= sizeof(std::uint64_t)) {
    auto x = proposal_number::of(in.number<std::uint64_t>());
    if (x.node < least || x.count == 0)
      return errc::corrupt;
    least = x.node + 1;
    res.last.push_back(x.packed());
  }
  if (as_text(encode(res)) != as_text(bytes))
    return errc::corrupt;
  return res;
}

} // namespace jindou::storage
