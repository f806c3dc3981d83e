#include "cluster/link/handshake.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/visible_text.hpp"
#include "messages/limits.hpp"

#include <algorithm>

namespace jindou::cluster::link {

namespace {

bool have_common_protocol(const handshake& a, const handshake& b) {
  return a.protocol_min <= b.protocol_max && b.protocol_min <= a.protocol_max;
}

std::string list_of(const handshake& x) {
  std::string res;
  for (auto id : x.members)
    res += (res.empty() ? "" : ", ") + std::to_string(id);
  return "(" + res + ")";
}

std::string settings_mismatch(const handshake& a, const handshake& b) {
  auto differs = [&](const std::string& what, auto text_of) {
    return what + " differs: " + name_of(a.node) + " has " + text_of(a) + ", "
           + name_of(b.node) + " has " + text_of(b);
  };
  if (!have_common_protocol(a, b))
    return differs("the protocol",
                   [](auto& x) { return std::to_string(x.protocol_max); });
  if (a.cluster_id != b.cluster_id)
    return differs("cluster.id",
                   [](auto& x) { return '"' + visible(x.cluster_id) + '"'; });
  if (a.members != b.members)
    return differs("cluster.members", list_of);
  if (a.node == b.node)
    return "both have node.id " + std::to_string(a.node);
  if (a.groups.size() != b.groups.size())
    return differs("cluster.groups of the store",
                   [](auto& x) { return std::to_string(x.groups.size() - 1); });
  return {};
}

/// Compares two handshakes Raft group by Raft group. True if the predicate
/// `holds` accepts the pair of group states for at least one group.
/// Shape: `a` and `b` have the same number of groups.
template <class Test>
bool in_any_group(const handshake& a, const handshake& b, Test holds) {
  return !std::ranges::equal(a.groups, b.groups,
                             [&](auto& x, auto& y) { return !holds(x, y); });
}

bool is_bootstrap_node(const handshake& x) {
  return !x.members.empty() && x.members.front() == x.node;
}

bool has_lost_data(const handshake& x, const handshake& witness) {
  return in_any_group(x, witness, [](auto& own, auto& known) {
    return known.yours != 0 && known.yours != own.replica;
  });
}

std::string identity_objection(const handshake& x, const handshake& witness) {
  auto name = name_of(x.node);
  if (witness.to != x.node)
    return name_of(witness.node) + " looks for " + name_of(witness.to)
           + " where " + name + " listens; see node.id and cluster.members";
  if (has_lost_data(x, witness))
    return name
           + " has lost its data, or another node has its id: this is "
             "not the directory with which it became a voter";
  if (is_rolled_back(x, witness))
    return name
           + " was rolled back: its directory is from before the "
             "founding of the cluster";
  if (is_bootstrap_node(x) && !witness.founder_uuid.empty()
      && witness.founder_uuid != x.data_uuid)
    return name + " has lost its data: " + name_of(witness.node)
           + " has followed another directory of it";
  if (x.blank && is_bootstrap_node(witness) && witness.hands_out_copies)
    return "give " + name + " a copy first (--backup-to, --restore-from): the "
           + "log of " + name_of(witness.node) + " cannot be replayed";
  return {};
}

} // namespace

std::string name_of(node_id node) {
  return "node " + std::to_string(node);
}

handshake up_to_date(handshake x, const raft_snapshot& now, node_id to) {
  for (auto& group : now.groups) {
    if (group.id >= x.groups.size() || group.role == "aside")
      continue;
    auto& said = x.groups[group.id];
    said.voters = static_cast<std::uint8_t>(group.members.size());
    said.last = group.last;
    auto voter = std::ranges::find(group.members, to, &raft::member::node);
    if (voter != group.members.end())
      said.yours = voter->id;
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
  append_le(out, x.protocol_min);
  append_le(out, x.protocol_max);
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
  return out;
}

std::optional<handshake> decode_handshake(byte_span bytes) {
  le_reader in{bytes};
  handshake x;
  x.protocol_min = in.number<std::uint16_t>();
  x.protocol_max = in.number<std::uint16_t>();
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
  // Trailing bytes are ignored, because a later protocol version may add
  // fields.
  if (!in.good())
    return std::nullopt;
  return x;
}

std::string objection(const handshake& a, const handshake& b) {
  auto& low = a.node <= b.node ? a : b;
  auto& high = a.node <= b.node ? b : a;
  if (auto why = settings_mismatch(low, high); !why.empty())
    return why;
  if (!a.data_uuid.empty() && a.data_uuid == b.data_uuid)
    return name_of(low.node) + " and " + name_of(high.node)
           + " run on copies of one directory";
  auto why = identity_objection(low, high);
  return why.empty() ? identity_objection(high, low) : why;
}

std::string objection_to_successor(const handshake& own,
                                   const handshake& former,
                                   const handshake& fresh,
                                   bool former_is_linked) {
  auto same_store = former.data_uuid == fresh.data_uuid;
  if (same_store && former.boot == fresh.boot
      && former.process == fresh.process)
    return {};
  if (former_is_linked)
    return name_of(fresh.node) + " is linked already: "
           + (same_store
                ? "it has just died, or this is a copy of its directory"
                : "two nodes have this id");
  auto lacks_entries = in_any_group(own, fresh, [](auto& known, auto& its) {
    return its.last < known.your_applied;
  });
  if (same_store && (fresh.boot <= former.boot || lacks_entries))
    return name_of(fresh.node)
           + " was rolled back: it runs on an earlier copy of its directory";
  return {};
}

bool is_rolled_back(const handshake& own, const handshake& other) {
  return is_bootstrap_node(own) && settings_mismatch(own, other).empty()
         && in_any_group(own, other, [](auto& here, auto& there) {
              return here.voters == 1 && there.voters > 1;
            });
}

} // namespace jindou::cluster::link
