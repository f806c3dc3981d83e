#include "cluster/member/changes/list_keeper.hpp"

#include "cluster/member/changes/list_edit.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/raft/target_level.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::cluster {

// -- requests of operators ----------------------------------------------------

void list_keeper::request(const member_request& what,
                          reply_ptr<std::string> done) {
  if (request_)
    roster_.replicas.out().verdicts.push_back(
      {std::move(done),
       std::string{
         "this node is processing another member command. Try again"}});
  else
    request_ = {what, std::move(done)};
}

void list_keeper::on_new_list() {
  next_advance_ = long_ago;
  if (!request_ || !request_->proposed || finalizes())
    return;
  const auto& list = *roster_.list;
  if (list == *request_->proposed)
    respond(std::string{});
  else if (list.version > request_->proposed->version)
    respond(errc::unknown);
  else if (list.version == request_->proposed->version)
    // Another change was faster. Check the request against the new list.
    request_->proposed.reset();
}

void list_keeper::carry_out(const std::function<raft_snapshot()>& status) {
  auto now = roster_.now.steady;
  if (finalizes() && roster_.list
      && roster_.target_level == newest_feature_level)
    return respond(std::string{});
  if (!request_->deadline)
    request_->deadline = now + request_deadline_ms;
  if (now >= *request_->deadline)
    return respond(request_->proposed ? errc::unknown : errc::unavailable);
  if (request_->proposed)
    return;
  auto next = edited_list(status(), request_->what);
  if (!next)
    respond(next.error());
  else if (!finalizes() && next->version == roster_.list->version)
    respond(std::string{});
  else if (auto e = propose(*next, finalizes() ? newest_feature_level : 0);
           e == errc::none)
    request_->proposed = *std::move(next);
  else if (e == errc::disk_full)
    respond(std::string{"the disk of this node is full. Run the command on "
                        "another member, or free some disk space"});
}

bool list_keeper::finalizes() const {
  return request_->what.kind == member_request::what::finalize;
}

void list_keeper::respond(result<std::string> text) {
  roster_.replicas.out().verdicts.push_back(
    {std::move(request_->done), std::move(text)});
  request_.reset();
}

void list_keeper::abandon() {
  if (request_)
    respond(errc::stopping);
}

/// Proposes the list `x` if it is new, and then `target` as the target level,
/// unless it is 0.
errc list_keeper::propose(const member_list& x, feature_level target) {
  auto what = std::make_shared<jindou::propose>();
  what->request = own_request;
  what->block = std::make_shared<byte_vector>();
  auto add = [&what](const byte_vector& record) {
    append_text(*what->block, as_text(record));
    what->ends.push_back(static_cast<std::uint32_t>(what->block->size()));
  };
  if (!roster_.list || x.version != roster_.list->version)
    add(record_of(x));
  if (target != 0)
    add(target_level_record(target));
  return proposals_.add(what);
}

// -- progress of members ------------------------------------------------------

void list_keeper::settle(const std::function<raft_snapshot()>& status) {
  if (request_)
    carry_out(status);
  const auto* control = roster_.replicas.find(0);
  if (roster_.now.steady < next_advance_ || control == nullptr
      || control->quarantined || !control->core.read_index())
    return;
  if (advance_cluster(*control, status))
    next_advance_ = roster_.now.steady + request_deadline_ms;
}

/// Returns true if it has proposed a change that no operator has requested.
bool list_keeper::advance_cluster(
  const hosted_replica& control, const std::function<raft_snapshot()>& status) {
  // At the first level, group 0 does not reject a list with an old version.
  if (roster_.list && control.level < second_feature_level)
    return false;
  // Like any single node, a sole voter takes the newest level at its start.
  if (auto first = roster_.list ? std::nullopt : list_of_sole_voter())
    return propose(*first, newest_feature_level) == errc::none;
  // An old cluster cannot serve, so it raises itself when finalizing is safe.
  if (!roster_.list || roster_.target_level < oldest_served_level)
    if (auto same = edited_list(status(), {member_request::what::finalize}))
      return propose(*same, std::max(roster_.target_level, oldest_served_level))
             == errc::none;
  auto next = roster_.list ? advanced_list() : std::nullopt;
  return next && propose(*next, 0) == errc::none;
}

/// Returns the first list of a single node that has been restarted with a
/// cluster port. The other nodes in its options are added as new members.
std::optional<member_list> list_keeper::list_of_sole_voter() const {
  auto is_alone
    = [](const hosted_replica* x) { return x->core.shared().sole_voter(); };
  if (!std::ranges::all_of(roster_.replicas.all(), is_alone))
    return std::nullopt;
  member_list res{1, roster_.options.data_uuid, roster_.members};
  for (auto& x : res.all) {
    if (x.node() == roster_.options.self)
      x.data_uuid = res.origin;
    else
      x.state = member_state::awaited;
  }
  return res;
}

std::optional<member_list> list_keeper::advanced_list() {
  auto is_steady = [](const listed_member& x) {
    return x.state == member_state::active || x.state == member_state::lost;
  };
  if (std::ranges::all_of(roster_.list->all, is_steady))
    return std::nullopt;
  auto res = *roster_.list;
  auto changed = std::erase_if(res.all,
                               [this](const listed_member& x) {
                                 return x.state == member_state::leaving
                                        && is_removed(x.node());
                               })
                 > 0;
  for (auto& x : res.all)
    changed = advance(x) || changed;
  ++res.version;
  return changed ? std::optional{std::move(res)} : std::nullopt;
}

/// Moves a member that is being added or replaced to its next state, if it has
/// reached that state. Returns true in that case.
bool list_keeper::advance(listed_member& x) {
  const auto* p = roster_.peer_of(x.node());
  if (x.state == member_state::joining
      && roster_.votes_in(x.node()) == roster_.options.groups) {
    x.state = member_state::active;
    x.replacing = false;
    return true;
  }
  // The link can be older than the list, so the handshake proves nothing here.
  if (x.state != member_state::awaited || p == nullptr || !p->heartbeats.alive()
      || !p->has_status || p->status.votes || p->data_uuid == x.data_uuid)
    return false;
  x.state = member_state::joining;
  x.data_uuid = p->data_uuid;
  x.boot_above = std::max(
    {x.boot_above, p->highest_boot, proposals_.highest_boot(x.node())});
  return true;
}

/// True if all groups have committed a membership without `node`.
bool list_keeper::is_removed(node_id node) const {
  JINDOU_MUTANT_POINT("removed-still-votes", return true);
  auto lacks_node = [&](const hosted_replica* x) {
    const auto& self = x->core.shared();
    return views_.has_read_lease(x->group())
           && self.applied_members().at == self.quorum().at()
           && std::ranges::count(self.quorum().members(), node,
                                 &raft::member::node)
                == 0;
  };
  const auto& all = roster_.replicas.all();
  return all.size() == roster_.options.groups
         && std::ranges::all_of(all, lacks_node);
}

} // namespace jindou::cluster
