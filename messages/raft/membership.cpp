#include "messages/raft/membership.hpp"

#include "messages/basics/little_endian.hpp"

#include <cstddef>
#include <cstdint>

namespace jindou::raft {

namespace {

constexpr std::uint8_t membership_format = 1;

} // namespace

byte_vector encode(const membership& x) {
  byte_vector res;
  append_le(res, membership_format);
  append_le(res, x.at);
  append_le(res, static_cast<std::uint16_t>(x.all.size()));
  for (auto& m : x.all) {
    append_le(res, m.id);
    append_le(res, m.node);
    append_le(res, static_cast<std::uint8_t>(m.role));
  }
  return res;
}

result<membership> decode_membership(byte_span bytes) {
  le_reader in{bytes};
  if (in.number<std::uint8_t>() != membership_format)
    return errc::corrupt;
  membership res;
  res.at = in.number<log_index>();
  std::size_t n = in.number<std::uint16_t>();
  for (std::size_t i = 0; i < n && in.good(); ++i) {
    member m;
    m.id = in.number<replica_id>();
    m.node = in.number<node_id>();
    auto role = in.number<std::uint8_t>();
    if (role > static_cast<std::uint8_t>(member_role::learner))
      in.refuse();
    m.role = static_cast<member_role>(role);
    res.all.push_back(m);
  }
  if (!in.done())
    return errc::corrupt;
  return res;
}

} // namespace jindou::raft
