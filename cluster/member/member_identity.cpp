// The part of `member` that tracks who the peers are: their links, the member
// list, the target level and the ids of their replicas.

#include "cluster/member/lead_choice.hpp"
#include "cluster/member/member.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace jindou::cluster {

namespace {

/// True if the replica `id` of the peer `p` may take part in `group`.
bool is_acceptable(const roster& all, const peer_node& p, group_id group,
                   raft::replica_id id) {
  auto is_taken = [&](const peer_node& other) {
    return other.node != p.node && other.replicas[group] == id;
  };
  // The store keeps ids as signed numbers.
  if (id > INT64_MAX || !all.admits(p)
      || std::ranges::any_of(all.peers, is_taken))
    return false;
  const auto* x = all.replicas.find(group);
  if (x == nullptr)
    return true;
  const auto& members = x->core.shared().quorum().members();
  if (auto at = std::ranges::find(members, id, &raft::member::id);
      at != members.end())
    return at->node == p.node;
  // Members change only in a cluster that has a member list.
  return id != x->core.shared().id() && (all.list || members.size() < 2);
}

/// True if this node's data directory is a member by `list`, or can still
/// become one. That includes a directory that waits for its replacement,
/// because `member cancel` makes it a member again.
bool has_place_for(const member_list& list, const member_options& own) {
  const auto* x = list.find(own.self);
  if (x == nullptr || x->state == member_state::lost)
    return false;
  return x->state == member_state::awaited || x->data_uuid.empty()
         || x->data_uuid == own.data_uuid;
}

} // namespace

// -- links --------------------------------------------------------------------

void member::link(const peer::link_state& state) {
  if (state.up)
    links_[state.node] = state;
  else
    links_.erase(state.node);
  if (auto p = roster_.peer_of(state.node); p != nullptr)
    on_link(*p, state);
}

void member::on_link(peer_node& p, const peer::link_state& state) {
  for (auto x : roster_.replicas.all())
    // Flow control may allow sending to the peer again, so let every replica
    // try to send.
    roster_.replicas.touch(*x);
  if (!p.stream.update(state))
    return;
  p.heartbeats.restart();
  p.blamed = p.has_status = false;
  p.status_sent.clear();
  p.pace = {};
  p.report = p.report_sent = {};
  for (auto x : roster_.replicas.all()) {
    auto& row = p.last.rows[x->group()];
    row.raft.leader = 0;
    row.ready = false;
    x->core.unreachable(p.replicas[x->group()]);
  }
  if (!state.up)
    return;
  p.data_uuid = state.data_uuid;
  p.level = state.level;
  p.highest_boot = std::max(p.highest_boot, state.boot);
  p.status = {.rows = std::vector<member_status::row>(groups_.size())};
  for (std::size_t g = 0; g < std::min(groups_.size(), state.replicas.size());
       ++g)
    p.status.rows[g].replica = state.replicas[g];
  accept_replicas(p);
  status_due_ = true;
}

/// Updates the replica ids under which the records of `p` count.
void member::accept_replicas(peer_node& p) {
  for (group_id g = 0; g < groups_.size(); ++g) {
    auto id = p.status.rows[g].replica;
    if (id != 0 && !is_acceptable(roster_, p, g, id))
      id = 0;
    auto former = std::exchange(p.replicas[g], id);
    if (former == id)
      continue;
    p.last.rows[g] = {};
    forget(g, p.place);
    if (auto x = roster_.replicas.find(g); x != nullptr) {
      x->core.unreachable(former);
      roster_.replicas.touch(*x);
    }
  }
}

void member::forget(group_id group, member_place who) {
  views_.forget(group, who);
  groups_[group].digests.forget(who);
}

// -- the member list ----------------------------------------------------------

void member::learn(const member_list_ptr& list) {
  if (!supersedes(list, roster_.list))
    return;
  const auto& own = roster_.options;
  auto was_member = roster_.list && has_place_for(*roster_.list, own);
  roster_.list = list;
  roster_.target_level = std::max(roster_.target_level, second_feature_level);
  // A peer that the list has dropped learns that from this last status.
  for (auto& p : roster_.peers) {
    send_status(p);
    p.stream.seal(roster_.replicas.out().send);
  }
  reseat();
  list_.on_new_list();
  roster_.replicas.out().list_changed = true;
  status_due_ = true;
  if (was_member && !has_place_for(*list, own)
      && !std::exchange(removed_, true))
    roster_.replicas.out().removed = true;
  if (const auto* x = list->find(own.self);
      x != nullptr && x->runs_on(own.data_uuid))
    proposals_.require_boot_above(x->boot_above);
}

/// Adjusts the peers, and all that is kept by place, to a new member list.
void member::reseat() {
  auto nodes_by_place = [this] {
    std::array<node_id, cluster_members_max> res{};
    for (const auto& x : roster_.members)
      res[x.place] = x.node();
    return res;
  };
  auto before = nodes_by_place();
  roster_.seat();
  auto after = nodes_by_place();
  for (group_id g = 0; g < groups_.size(); ++g) {
    if (before[roster_.place] != roster_.options.self)
      groups_[g].digests = digest_table{roster_.place};
    for (member_place i = 0; i < cluster_members_max; ++i)
      if (before[i] != after[i])
        forget(g, i);
  }
  for (auto x : roster_.replicas.all()) {
    x->core.retime(timeouts_of_rank(roster_.rank(roster_.place, x->group())));
    roster_.replicas.touch(*x);
  }
  for (auto& p : roster_.peers) {
    if (auto at = links_.find(p.node); at != links_.end())
      on_link(p, at->second);
    accept_replicas(p);
  }
}

// -- the target level ---------------------------------------------------------

/// Raises the target level. From here on, a peer without that level takes no
/// part in the groups. The other peers get the status at once, so each of them
/// knows the level before it has a log entry or a snapshot that needs it.
void member::learn_target(feature_level level) {
  if (level <= roster_.target_level)
    return;
  auto& out = roster_.replicas.out();
  if (level > newest_feature_level) {
    out.unknown_level = level;
    return;
  }
  roster_.target_level = level;
  out.list_changed = true;
  for (auto& p : roster_.peers) {
    send_status(p);
    p.stream.seal(out.send);
    accept_replicas(p);
  }
}

// -- the status ---------------------------------------------------------------

void member::send_status(peer_node& to) {
  if (!to.stream.link().up)
    return;
  member_status status{roster_.list, false, roster_.majority_rtt_ms,
                       receiver_.progress()};
  status.rows.resize(groups_.size());
  status.target_level = roster_.target_level;
  status.profile = roster_.profile;
  for (auto x : roster_.replicas.all()) {
    status.votes = status.votes || !is_learner(*x);
    status.rows[x->group()] = {.replica = x->core.shared().id(),
                               .blank = is_blank(*x),
                               .leads = !x->quarantined && x->core.leads()};
  }
  catch_up_.fill(to, status);
  auto bytes = encode(status);
  if (bytes == to.status_sent)
    return;
  to.status_sent = bytes;
  to.stream.send(raft_record::status, peer::lane::control, std::move(bytes));
}

bool member::on_status(peer_node& from, byte_span bytes) {
  auto status = decode_status(bytes);
  if (!status || status->rows.size() != groups_.size())
    return false;
  from.status = *std::move(status);
  from.has_status = true;
  from.profile = from.status.profile;
  accept_replicas(from);
  learn_target(from.status.target_level);
  learn(member_list_ptr{from.status.list});
  return true;
}

} // namespace jindou::cluster
