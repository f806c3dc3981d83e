#include "cluster/link/handshake.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"

#include <algorithm>

namespace jindou::cluster::link {

namespace {

void describe_membership(handshake::group& said,
                         const raft_snapshot::group& group, node_id to) {
  said.voters = 0;
  said.role = handshake::role::none;
  for (const auto& x : group.members) {
    const auto votes = x.role == raft::member_role::voter;
    if (votes)
      ++said.voters;
    if (votes && x.node == to)
      said.yours = x.id;
    if (x.id == said.replica)
      said.role = votes ? handshake::role::voter : handshake::role::learner;
  }
  said.members_at = group.members_at;
  said.applied_members_at = group.applied_members_at;
}

void put_membership_fields(byte_vector& out, const handshake& x) {
  const auto list = x.list ? encode(*x.list) : byte_vector{};
  append_le(out, static_cast<std::uint16_t>(list.size()));
  append_text(out, as_text(list));
  for (const auto& group : x.groups) {
    append_le(out, static_cast<std::uint8_t>(group.role));
    append_le(out, group.members_at);
    append_le(out, group.applied_members_at);
  }
}

void take_membership_fields(le_reader& in, handshake& x) {
  if (auto list = in.take(in.number<std::uint16_t>()); !list.empty()) {
    x.list = decode_member_list(list);
    if (!x.list)
      in.refuse();
  }
  for (auto& group : x.groups) {
    group.role = static_cast<handshake::role>(in.number<std::uint8_t>());
    group.members_at = in.number<std::uint64_t>();
    group.applied_members_at = in.number<std::uint64_t>();
    if (group.role > handshake::role::voter)
      in.refuse();
  }
}

} // namespace

bool have_common_protocol(const handshake& a, const handshake& b) {
  return std::max({a.level_min, b.level_min, oldest_served_level})
         <= std::min(a.level_max, b.level_max);
}

member_list_ptr newer_list(const member_list_ptr& known,
                           const member_list_ptr& other) {
  return supersedes(other, known) ? other : known;
}

handshake up_to_date(handshake x, const raft_snapshot& now, node_id to) {
  x.list = newer_list(now.list, x.list);
  x.level_min = std::max(x.level_min, now.target_level);
  for (auto& group : now.groups) {
    if (group.id >= x.groups.size() || group.role == "aside")
      continue;
    auto& said = x.groups[group.id];
    said.replica = group.replica;
    said.last = group.last;
    describe_membership(said, group, to);
    auto progress
      = std::ranges::find(group.peers, to, &raft_snapshot::peer::node);
    if (progress != group.peers.end())
      said.your_applied = progress->applied;
  }
  x.blank = std::ranges::all_of(x.groups, [](auto& g) { return g.last <= 1; });
  return x;
}

byte_vector encode(const handshake& x) {
  byte_vector out;
  append_le(out, static_cast<std::uint16_t>(x.level_min));
  append_le(out, static_cast<std::uint16_t>(x.level_max));
  append_le(out, x.node);
  append_le(out, x.to);
  append_le(out, x.boot);
  append_le(out, x.process);
  for (auto* text : {&x.cluster_id, &x.data_uuid, &x.founder_uuid}) {
    auto truncated = text->substr(0, UINT8_MAX);
    append_le(out, static_cast<std::uint8_t>(truncated.size()));
    append_text(out, truncated);
  }
  append_le(out, static_cast<std::uint8_t>(x.hands_out_copies));
  append_le(out, static_cast<std::uint8_t>(x.blank));
  append_le(out, static_cast<std::uint8_t>(x.members.size()));
  for (auto id : x.members)
    append_le(out, id);
  append_le(out, static_cast<std::uint16_t>(x.groups.size()));
  for (auto& group : x.groups) {
    append_le(out, group.voters);
    for (auto n : {group.replica, group.yours, group.last, group.your_applied})
      append_le(out, n);
  }
  put_membership_fields(out, x);
  return out;
}

std::optional<handshake> decode_handshake(byte_span bytes) {
  le_reader in{bytes};
  handshake x;
  x.level_min = in.number<std::uint16_t>();
  x.level_max = in.number<std::uint16_t>();
  x.node = in.number<node_id>();
  if (in.good() && !have_common_protocol(x, {}))
    return x;
  x.to = in.number<node_id>();
  x.boot = in.number<std::uint64_t>();
  x.process = in.number<std::uint64_t>();
  for (auto* text : {&x.cluster_id, &x.data_uuid, &x.founder_uuid})
    *text = in.text(in.number<std::uint8_t>());
  x.hands_out_copies = in.number<std::uint8_t>() != 0;
  x.blank = in.number<std::uint8_t>() != 0;
  x.members.resize(in.number<std::uint8_t>());
  for (auto& id : x.members)
    id = in.number<node_id>();
  auto groups = in.number<std::uint16_t>();
  if (groups > limits::slots + 1)
    return std::nullopt;
  x.groups.resize(groups);
  for (auto& g : x.groups) {
    g.voters = in.number<std::uint8_t>();
    for (auto* n : {&g.replica, &g.yours, &g.last, &g.your_applied})
      *n = in.number<std::uint64_t>();
  }
  take_membership_fields(in, x);
  // Trailing bytes are ignored, because a later protocol version may add
  // fields.
  if (!in.good())
    return std::nullopt;
  return x;
}

} // namespace jindou::cluster::link
