#include "cluster/link/admission.hpp"

#include "cluster/node_name.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>

namespace jindou::cluster::link {

namespace {

/// Compares two handshakes Raft group by Raft group. True if the predicate
/// `holds` accepts the pair of group states for at least one group.
/// Shape: `a` and `b` have the same number of groups.
template <class Test>
bool in_any_group(const handshake& a, const handshake& b, Test holds) {
  return !std::ranges::equal(a.groups, b.groups,
                             [&](auto& x, auto& y) { return !holds(x, y); });
}

// -- settings -----------------------------------------------------------------

std::string member_ids_text(const handshake& x) {
  std::string res;
  for (auto id : x.members)
    res += (res.empty() ? "" : ", ") + std::to_string(id);
  return "(" + res + ")";
}

std::string protocol_mismatch(const handshake& a, const handshake& b) {
  if (have_common_protocol(a, b))
    return {};
  const auto& older = a.level_max < b.level_max ? a : b;
  const auto& newer = a.level_max < b.level_max ? b : a;
  if (older.level_max < oldest_served_level)
    return name_of(older.node) + " runs a release before "
           + oldest_served_release
           + ". Stop all members, and then start all of them with the new "
             "release";
  return "the protocol differs: " + name_of(older.node) + " has "
         + std::to_string(older.level_max) + ", and " + name_of(newer.node)
         + " needs " + std::to_string(newer.level_min) + ". Upgrade jindou on "
         + name_of(older.node);
}

std::string settings_mismatch(const handshake& a, const handshake& b) {
  auto differs = [&](const std::string& what, auto text_of) {
    return what + " differs: " + name_of(a.node) + " has " + text_of(a) + ", "
           + name_of(b.node) + " has " + text_of(b);
  };
  if (a.cluster_id != b.cluster_id)
    return differs("cluster.id",
                   [](auto& x) { return '"' + visible(x.cluster_id) + '"'; });
  if (!a.list && !b.list && a.members != b.members)
    return differs("cluster.members", member_ids_text);
  if (a.node == b.node)
    return "both have node.id " + std::to_string(a.node);
  if (a.groups.size() != b.groups.size())
    return differs("cluster.groups of the store",
                   [](auto& x) { return std::to_string(x.groups.size() - 1); });
  if (a.list && b.list && a.list->origin != b.list->origin)
    return name_of(a.node) + " and " + name_of(b.node)
           + " belong to different clusters with the same cluster.id. To move "
             "a node to the other cluster, run `member add` or `member "
             "replace` there, and start the node on an empty directory";
  return {};
}

// -- identity -----------------------------------------------------------------

bool is_bootstrap_node(const handshake& x) {
  return !x.members.empty() && x.members.front() == x.node;
}

bool has_other_replica_ids(const handshake& x, const handshake& witness) {
  return in_any_group(x, witness, [](auto& own, auto& known) {
    return known.yours != 0 && known.yours != own.replica;
  });
}

/// True if the node has no data that a voter wrote on its own behalf.
bool is_fresh(const handshake& x) {
  return std::ranges::all_of(x.groups, [](const auto& group) {
    return group.voters == 0 || group.role == handshake::role::learner;
  });
}

std::string how_to_replace(node_id node, bool has_list) {
  const auto id = std::to_string(node);
  return ". To replace it, run "
         + (has_list ? "" : "`upgrade finalize --without " + id + "` and ")
         + "`member replace " + id
         + "` on another member, and start it on an empty directory";
}

std::string lost_data_text(node_id node, bool has_list) {
  return name_of(node)
         + " has lost its data, or another node has its id: this is not the "
           "directory with which it became a member"
         + how_to_replace(node, has_list);
}

std::string rolled_back_text(node_id node, bool has_list) {
  return name_of(node)
         + " was rolled back: its directory is from a time when it was the "
           "only voter"
         + how_to_replace(node, has_list);
}

std::string objection_without_list(const handshake& x,
                                   const handshake& witness) {
  const auto name = name_of(x.node);
  if (has_other_replica_ids(x, witness))
    return lost_data_text(x.node, false);
  if (is_rolled_back(x, witness))
    return rolled_back_text(x.node, false);
  if (is_bootstrap_node(x) && !witness.founder_uuid.empty()
      && witness.founder_uuid != x.data_uuid)
    return name + " has lost its data: " + name_of(witness.node)
           + " has followed another directory of it"
           + (witness.blank ? ". If the cluster has never served, start all "
                              "nodes on empty directories"
                            : how_to_replace(x.node, false));
  // A bootstrap node that needs a later protocol is about to create a member
  // list, and then sends snapshots.
  if (x.blank && is_bootstrap_node(witness) && witness.hands_out_copies
      && witness.level_min == first_feature_level)
    return "give " + name + " a copy first (--backup-to, --restore-from): the "
           + "log of " + name_of(witness.node) + " cannot be replayed";
  return {};
}

std::string objection_by_list(const member_list& list, const handshake& x,
                              const handshake& witness) {
  using enum member_state;
  const auto name = name_of(x.node);
  const auto* listed = list.find(x.node);
  if (listed == nullptr)
    return name + " is no member: it was removed or never added. To add it, "
           + "run `member add " + std::to_string(x.node)
           + " HOST:PORT` on a member, and start it on an empty directory";
  if (listed->state == lost)
    return name + " has lost its data, or the upgrade was finalized without it"
           + how_to_replace(x.node, true);
  if (listed->runs_on(x.data_uuid))
    return {};
  if (listed->state == awaited) {
    if (!x.data_uuid.empty() && listed->data_uuid == x.data_uuid)
      return name + " runs on the directory that `member replace` is "
             + "replacing. Start it on an empty directory";
    return is_fresh(x) ? ""
                       : name + " cannot join, because it has data of its own. "
                           + "Start it on an empty directory";
  }
  const auto unknown = listed->data_uuid.empty() && listed->state != joining;
  return unknown && !has_other_replica_ids(x, witness)
           ? ""
           : lost_data_text(x.node, true);
}

std::string identity_objection(const handshake& x, const handshake& witness) {
  if (witness.to != x.node)
    return name_of(witness.node) + " looks for " + name_of(witness.to)
           + " where " + name_of(x.node)
           + " listens; see node.id and cluster.members";
  const auto list = newer_list(x.list, witness.list);
  return list ? objection_by_list(*list, x, witness)
              : objection_without_list(x, witness);
}

/// True if the logs of both nodes come from one cluster, so that their indexes
/// can be compared.
/// Shape: at least one of them has a list, and the origins do not differ.
bool share_history(const handshake& own, const handshake& other) {
  if (own.list && other.list)
    return true;
  if (!other.list)
    return !own.data_uuid.empty() && other.founder_uuid == own.data_uuid;
  const auto* listed = other.list->find(own.node);
  return other.list->origin == own.data_uuid
         || (listed != nullptr && listed->data_uuid == own.data_uuid);
}

/// True if `own` runs as a cluster of one node, although `other` has dialled it
/// as a member that had another directory. This happens when a node that has
/// only itself in `cluster.members` loses its disk.
bool serves_in_place_of_member(const handshake& own, const handshake& other) {
  if (!other.list || own.cluster_id != other.cluster_id || other.to != own.node
      || (own.list && own.list->origin == other.list->origin))
    return false;
  const auto* listed = other.list->find(own.node);
  const auto size = own.list ? own.list->all.size() : own.members.size();
  return size == 1 && listed != nullptr && !listed->data_uuid.empty()
         && listed->data_uuid != own.data_uuid;
}

std::string rollback_objection(const handshake& x, const handshake& witness) {
  if (serves_in_place_of_member(x, witness))
    return name_of(x.node)
           + " has lost its data, and has started a new cluster. List all "
             "members in its cluster.members"
           + how_to_replace(x.node, true);
  return is_rolled_back(x, witness)
           ? rolled_back_text(x.node, witness.list != nullptr)
           : "";
}

} // namespace

std::string objection(const handshake& a, const handshake& b) {
  const auto& low = a.node <= b.node ? a : b;
  const auto& high = a.node <= b.node ? b : a;
  // This comes first, because a node that was rolled back can have created a
  // list that contradicts the cluster's.
  if (a.list || b.list) {
    if (auto why = rollback_objection(low, high); !why.empty())
      return why;
    if (auto why = rollback_objection(high, low); !why.empty())
      return why;
  }
  if (auto why = protocol_mismatch(low, high); !why.empty())
    return why;
  if (auto why = settings_mismatch(low, high); !why.empty())
    return why;
  if (!a.data_uuid.empty() && a.data_uuid == b.data_uuid)
    return name_of(low.node) + " and " + name_of(high.node)
           + " run on copies of one directory. Start the new node on an empty "
             "directory";
  auto why = identity_objection(low, high);
  return why.empty() ? identity_objection(high, low) : why;
}

std::string objection_to_link(const handshake& own, const handshake& other) {
  auto why = protocol_mismatch(own, other);
  if (why.empty() && own.list)
    why = objection_by_list(*own.list, other, own);
  if (why.empty() && own.list)
    why = objection_by_list(*own.list, own, other);
  return why;
}

std::string objection_to_successor(const handshake& own,
                                   const handshake& former,
                                   const handshake& fresh,
                                   bool former_is_linked) {
  const auto same_store = former.data_uuid == fresh.data_uuid;
  if (same_store && former.boot == fresh.boot
      && former.process == fresh.process)
    return {};
  if (former_is_linked)
    return name_of(fresh.node) + " is linked already: "
           + (same_store ? "this is a copy of its directory"
                         : "two nodes have this id")
           + ". Stop one of the two";
  // With a list, a replica can be rebuilt under a new id with an empty log.
  const auto has_list = own.list || fresh.list;
  const auto lacks_entries
    = in_any_group(own, fresh, [has_list](auto& known, auto& its) {
        return (!has_list || known.yours == its.replica)
               && its.last < known.your_applied;
      });
  if (same_store && (fresh.boot <= former.boot || lacks_entries))
    return name_of(fresh.node)
           + " was rolled back: it runs on an earlier copy of its directory"
           + how_to_replace(fresh.node, has_list);
  return {};
}

bool is_rolled_back(const handshake& own, const handshake& other) {
  if (serves_in_place_of_member(own, other))
    return true;
  if (!settings_mismatch(own, other).empty())
    return false;
  auto has_grown = [](auto& here, auto& there) {
    return here.voters == 1 && there.voters > 1;
  };
  if (!own.list && !other.list)
    return is_bootstrap_node(own) && in_any_group(own, other, has_grown);
  if (!share_history(own, other))
    return false;
  // The number of voters proves nothing here. A cluster can shrink to one node,
  // and a removed member still counts the voters of its last membership.
  return in_any_group(own, other, [](auto& here, auto& there) {
    return here.voters == 1 && here.role == handshake::role::voter
           && there.applied_members_at > here.members_at;
  });
}

bool trusts_list_of(const handshake& own, const handshake& other) {
  return own.list && other.list && own.list->origin == other.list->origin
         && own.cluster_id == other.cluster_id && !is_rolled_back(other, own);
}

} // namespace jindou::cluster::link
