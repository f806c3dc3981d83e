#include "cluster/member/member_status.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"
#include "messages/text/visible_text.hpp"

#include <string_view>

namespace jindou::cluster {

namespace {

void put_sized(byte_vector& out, std::string_view bytes) {
  append_le(out, static_cast<std::uint16_t>(bytes.size()));
  append_text(out, bytes);
}

} // namespace

byte_vector encode(const member_status& x) {
  byte_vector out;
  put_sized(out, x.list ? as_text(encode(*x.list)) : std::string_view{});
  append_le(out, static_cast<std::uint8_t>(x.votes));
  append_le(out, x.majority_rtt_ms);
  append_le(out, x.copy.groups_left);
  append_le(out, x.copy.bytes_left);
  append_le(out, x.copy.rate);
  put_sized(out, x.copy.blocked);
  append_le(out, static_cast<std::uint16_t>(x.rows.size()));
  for (const auto& row : x.rows) {
    append_le(out, row.replica);
    append_le(out, row.unavailable_entry);
    append_le(out, static_cast<std::uint8_t>(row.blank));
    append_le(out, static_cast<std::uint8_t>(row.leads));
  }
  append_le(out, x.target_level);
  if (x.profile) {
    append_le(out, std::uint8_t{1}); // A later field can follow a 0.
    encode(*x.profile, out);
  }
  return out;
}

std::optional<member_status> decode_status(byte_span bytes) {
  constexpr std::size_t blocked_bytes_max = 200;
  le_reader in{bytes};
  member_status x;
  if (auto list = in.take(in.number<std::uint16_t>()); !list.empty()) {
    x.list = decode_member_list(list);
    if (!x.list)
      return std::nullopt;
  }
  x.votes = in.number<std::uint8_t>() != 0;
  x.majority_rtt_ms = in.number<std::uint16_t>();
  x.copy.groups_left = in.number<std::uint32_t>();
  x.copy.bytes_left = in.number<std::uint64_t>();
  x.copy.rate = in.number<std::uint64_t>();
  x.copy.blocked
    = visible(in.text(in.number<std::uint16_t>()).substr(0, blocked_bytes_max));
  auto groups = in.number<std::uint16_t>();
  if (groups > limits::slots + 1)
    return std::nullopt;
  x.rows.resize(groups);
  for (auto& row : x.rows) {
    row.replica = in.number<raft::replica_id>();
    row.unavailable_entry = in.number<raft::log_index>();
    row.blank = in.number<std::uint8_t>() != 0;
    row.leads = in.number<std::uint8_t>() != 0;
  }
  if (in.left() > 0)
    x.target_level = in.number<feature_level>();
  if (in.left() > 0 && in.number<std::uint8_t>() == 1) {
    x.profile = decode_member_profile(in);
    if (!x.profile)
      return std::nullopt;
  }
  if (!in.good())
    return std::nullopt;
  return x;
}

} // namespace jindou::cluster
