#include "storage/backup/base/copy_identity.hpp"

#include "messages/catalog/command.hpp"
#include "messages/chat/users/revocation.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/state/content_epoch.hpp"
#include "storage/schema/columns.hpp"
#include "storage/start/first_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

bool lists_another_node_first(const restore_target& x) {
  return !x.members.empty() && x.members.front() != x.node;
}

/// True if the copy becomes a learner of the node that made the backup.
bool joins(const start_report& copy, const restore_target& to) {
  return !to.alone && to.node != copy.node_id && lists_another_node_first(to);
}

bool has_other_members(const start_report& copy) {
  return std::ranges::any_of(copy.replicas, [&](const replica_start& x) {
    return x.healthy() && !x.members_are_only(copy.node_id);
  });
}

/// True if the backup stores its limits for duplicate detection before any
/// message that still has to be applied. The limits can be in the saved state
/// or in the log. Without them, each node would apply that message with the
/// limits from its own options, and the replicas could diverge.
bool sets_duplicate_window(const replica_start& x) {
  if (x.cut.window.known())
    return true;
  for (const auto& t : x.tail) {
    if (window_in(t.entry.bytes.span()))
      return true;
    if (command::decode_append(t.entry.bytes.span()))
      return false;
  }
  return false;
}

std::string objection_to_joining(const start_report& copy,
                                 const restore_target& to) {
  if (copy.cluster_id != to.cluster_id)
    return "the backup is from cluster " + copy.cluster_id
           + ", but cluster.id is " + to.cluster_id;
  if (copy.node_id != to.members.front())
    return "the backup is from node " + std::to_string(copy.node_id)
           + ", which cluster.members must list first";
  for (const auto& x : copy.replicas) {
    if (!x.healthy())
      return "group " + std::to_string(x.row.group)
             + " in the backup is corrupt, so a new member cannot start from "
               "it";
    if (!sets_duplicate_window(x))
      return "the backup is too old for a new member. Run this version on the "
             "bootstrap node for a few seconds, then make a new backup";
  }
  return "";
}

std::string objection_to_gaps(const start_report& copy,
                              const restore_target& to) {
  const auto gaps
    = std::ranges::count_if(copy.replicas, &replica_start::incomplete);
  if (gaps == 0 || to.accept_incomplete)
    return "";
  return "the backup is incomplete. Node " + std::to_string(copy.node_id)
         + " was joining or leaving its cluster, and may have only a part of "
           "the data in "
         + std::to_string(gaps) + " of " + std::to_string(copy.replicas.size())
         + " Raft groups. Restore the backup of another member, or an older "
           "one. --compare-stores names the best. If there is no other, add "
           "--accept-incomplete";
}

std::string objection_to(const start_report& copy, const restore_target& to) {
  if (to.alone && lists_another_node_first(to))
    return "--alone creates a new cluster. Remove cluster.members, or list "
           "this node first in it";
  if (to.alone && to.cluster_id == copy.cluster_id)
    return "--alone creates a new cluster. Remove cluster.id, or set it to a "
           "new id";
  if (to.alone)
    return objection_to_gaps(copy, to);
  if (has_other_members(copy))
    return "the backup is from a cluster member, and a restored copy cannot "
           "replace a member. To replace one, run `member replace` in "
           "jindou-shell and start the node with an empty data directory. Use "
           "--alone to create a new single-node cluster from the backup";
  return joins(copy, to) ? objection_to_joining(copy, to) : "";
}

void replace_with_noop(const tail_entry& x, state_change& out) {
  auto head = record::peek(x.entry.bytes.span());
  head.kind = record::kind::noop;
  head.op = 0;
  byte_vector noop(record::head_bytes);
  record::stamp(noop, head);
  out.drops.push_back({table::log, {number(x.pos)}});
  out.puts.push_back({table::log, {number(x.pos), std::move(noop)}});
}

/// Makes a restored replica forget the cluster that the backup came from, by
/// hiding the log entries that changed its membership. If the saved state does
/// not include an entry yet, the entry is replaced with a no-op. Otherwise new
/// members must start from a snapshot, so that they never read the entry in the
/// log.
void leave_cluster(replica_start& x, state_change& out) {
  if (x.cut.members.at > x.row.first_index)
    x.cut.apply_schema = state_by_copy;
  for (const auto& t : x.tail)
    if (t.entry.kind == record::kind::membership)
      replace_with_noop(t, out);
}

/// Removes the member list from the replica of group 0, so that the node can
/// start a new list with version 1.
void forget_member_list(replica_start& x, bool stored, state_change& out) {
  out.drops.push_back(
    {table::control, {number(x.row.rep), std::string{member_list::name}}});
  if (stored)
    x.cut.apply_schema = state_by_copy;
  for (const auto& t : x.tail) {
    if (!member_list_in(t.entry.bytes.span()))
      continue;
    replace_with_noop(t, out);
    x.cut.apply_schema = state_by_copy;
  }
}

} // namespace

bool store_lineage::owns(const store_lineage& backup,
                         std::int64_t begun) const {
  // A backup from before the first member list names only the bootstrap node.
  // A restored clone names it too, but is not part of the cluster.
  const auto early = backup.cluster_origin.empty() && backup.restored_at == 0;
  if (!cluster_origin.empty()
      && cluster_origin == (early ? backup.origin_uuid : backup.cluster_origin))
    return true;
  return backup.data_uuid == data_uuid
         || (backup.origin_uuid == origin_uuid
             && begun <= number(restored_at / 1'000));
}

store_lineage lineage_of(const start_report& x) {
  const auto& first = x.founder_uuid.empty() ? x.data_uuid : x.founder_uuid;
  return {x.data_uuid, x.origin_uuid.empty() ? first : x.origin_uuid,
          x.restored_at, x.members ? x.members->origin : ""};
}

namespace {

/// Appends `what` to the log of a replica, in the row `pos`. So every node that
/// follows this log applies it before any later entry.
void append_value(const replica_start& x, const command::control_put& what,
                  position pos, std::uint64_t time, state_change& out) {
  const auto* last = x.tail.empty() ? nullptr : &x.tail.back();
  byte_vector rec;
  command::encode(what, rec); // a number always fits
  auto head = record::peek(rec);
  head.rep = x.row.rep;
  head.group = x.row.group;
  head.index = x.last() + 1;
  head.term = last != nullptr ? last->entry.term : x.cut.applied_term;
  head.log_time = last != nullptr ? last->log_time : x.cut.log_time;
  head.time = time;
  record::stamp(rec, head);
  out.puts.push_back({table::log, {number(pos), std::move(rec)}});
}

/// Appends the content epoch to group 0, and the revocation of JWTs to each
/// data group. So a login needs no further group.
void append_restore_values(const start_report& copy, const restore_target& to,
                           content_epoch epoch, state_change& out) {
  const command::control_put new_epoch{std::string{content_epoch_name},
                                       std::to_string(epoch)};
  const auto revocation = revoke_all_tokens(to.revokes_before_s);
  auto pos = copy.next_position;
  for (const auto& x : copy.replicas)
    if (x.healthy() && (x.row.group == 0 || to.revokes_before_s != 0))
      append_value(x, x.row.group == 0 ? new_epoch : revocation, pos++, epoch,
                   out);
}

void rename_replicas(const start_report& copy, const replica_origin& as,
                     state_change& out) {
  for (auto x : copy.replicas) {
    if (!as.learner && x.row.group == 0)
      forget_member_list(x, copy.members != nullptr, out);
    if (!x.healthy())
      continue; // A corrupt replica keeps its rows.
    // A learner must keep the log and the state of the node that it follows.
    if (!as.learner)
      leave_cluster(x, out);
    name_replica(x, as);
    out.puts.push_back(put_of(x.row));
    out.puts.push_back(put_of(x.cut));
  }
}

} // namespace

result<state_change> new_identity(const start_report& copy,
                                  const restore_target& to,
                                  const std::string& data_uuid,
                                  std::int64_t now_ms) {
  if (auto why = objection_to(copy, to); !why.empty())
    return error{fault::membership, 0, 0, std::move(why)};
  auto learner = joins(copy, to);
  replica_origin as{to.alone || learner ? to.node : copy.node_id, learner,
                    replica_offset_of(data_uuid)};
  state_change res;
  auto put = [&res](const char* name, value x) {
    res.puts.push_back({table::store_meta, {name, std::move(x)}});
  };
  put("data_uuid", data_uuid);
  put("origin_uuid", lineage_of(copy).origin_uuid);
  put("node_id", number(as.node));
  res.puts.push_back(bootstrap_uuid_row(as.learner ? copy.data_uuid : ""));
  // A learner catches up with the bootstrap node, so its restore does not roll
  // back anything that clients have seen.
  if (!learner) {
    // The epoch must rise even if this machine's clock is behind.
    auto at
      = std::max(static_cast<std::uint64_t>(now_ms), copy.restored_at + 1);
    put("restored_at", number(at));
    append_restore_values(copy, to, at, res);
    res.drops.push_back({table::store_meta, {member_list_row_name}});
  }
  if (to.alone)
    put("cluster_id", to.cluster_id.empty() ? data_uuid : to.cluster_id);
  rename_replicas(copy, as, res);
  return res;
}

} // namespace jindou::storage
